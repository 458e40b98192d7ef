/** What becomes of each running virtual machine of a host that loses power now. */
import type { Fact } from '../../../domain/facts.ts';
import type { Restart } from '../../../domain/forecast.ts';
import type { HostId, VmId } from '../../../domain/ids.ts';
import { phasesOf, stepsOf } from '../../../domain/outages/outage-steps.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import { MINUTE } from '../../../domain/units.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { Sliced } from '../../../domain/slices.ts';
import { factsSince } from '../../kernel/history.ts';
import type { World } from '../../kernel/world.ts';
import { countedSpan, samples } from './samples.ts';

/** A virtual machine that no node has started by then stays down. */
const PATIENCE_MS = 30 * MINUTE;

const NO_RESTART = { to: null, downtime: null, phases: [] };

/** `ends`: the virtual machine at the end of each play, with the events of that play. */
const restartOf = (world: World, id: VmId, ends: readonly { vm: Vm; facts: readonly Fact[] }[]): Restart => {
  const back = ends.flatMap(({ vm, facts }) => {
    const outage = vm.pastOutages.findLast(({ to }) => to! > world.now);
    return outage ? [{ vm, facts, outage, ms: outage.to! - world.now }] : [];
  });
  if (back.length === 0 || back.length < ends.length) {
    const down = ends.filter(({ vm }) => !isActive(vm.phase)).length;
    const cutOff = ends.filter(({ vm }) => isActive(vm.phase) && !vm.connected);
    if (down === 0 && cutOff.length > 0) {
      const to = cutOff[0].vm.lastHost;
      const isCertain = ends.every(({ vm }) => vm.lastHost === to);
      return { ...NO_RESTART, vm: id, outcome: 'unreachable', to: isCertain ? to : null };
    }
    const outcome = down === 0 ? 'unknown' : down === ends.length ? 'staysDown' : 'uncertain';
    return { ...NO_RESTART, vm: id, outcome };
  }
  const downtime = countedSpan(back.map(({ ms }) => ms));
  const { vm, facts, outage } = back.find(({ ms }) => ms === downtime.ms)!;
  const steps = stepsOf(vm, { ...outage, from: world.now }, facts);
  return {
    vm: id,
    outcome: 'restarts',
    to: back.every((one) => one.vm.lastHost === vm.lastHost) ? vm.lastHost : null,
    downtime,
    phases: phasesOf(steps, outage.to!, world.luns[vm.luns[0]].kind === 'csv'),
  };
};

export function* forecastRestarts(world: World, host: HostId): Sliced<Restart[] | null> {
  if (!Object.hasOwn(world.hosts, host)) return null;
  const { cluster, vms } = world.hosts[host];
  const hit = vms.filter((vm) => isActive(world.vms[vm].phase));
  const isSettled = ({ phase, group, esx }: Vm, now: number): boolean =>
    isActive(phase)
      ? phase.kind === 'running' && phase.guest.kind === 'ready'
      : (group === null && !esx?.restart) || now > world.now + PATIENCE_MS;
  const played = yield* samples(
    world,
    {
      clusters: [cluster],
      start: (engine) => engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host } }).ok || null,
      isOver: (copy) => hit.every((vm) => isSettled(copy.vms[vm], copy.now)),
    },
    (after) => {
      const facts = factsSince(after.history, world.nextFact);
      return hit.map((vm) => ({ vm: after.vms[vm], facts }));
    },
  );
  return hit.map((vm, i) =>
    restartOf(
      world,
      vm,
      played.map((ends) => ends[i]),
    ),
  );
}
