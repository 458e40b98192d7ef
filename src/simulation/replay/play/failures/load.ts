/** Calculates the processor load on the hosts that take machines over. */
import type { Strike } from '../../../domain/failures/strike.ts';
import type { Host } from '../../../domain/records/hardware.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import type { World } from '../../../engine/kernel/world.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { vmsLackingCapacity } from '../../../domain/import/evidence.ts';
import { openDesign } from '../../../engine/business/figures/open-design.ts';
import { isActive } from '../../../domain/machines/vm-status.ts';
import type { VmId } from '../../../domain/ids.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';

/** Returns the remaining hosts that take over a host's machines: those of its cluster, in the same site if possible. */
const takersOf = (left: readonly Host[], host: Host): Host[] => {
  const poolOf = ({ id, cluster, esx }: Host) => cluster ?? esx?.cluster ?? id;
  const nodes = left.filter((it) => poolOf(it) === poolOf(host));
  const near = nodes.filter(({ site }) => site === host.site);
  return near.length > 0 ? near : nodes;
};

const isLostIn = ({ sites }: World, { failure, subject, part }: Strike, { name, site }: Host): boolean =>
  failure === 'site'
    ? site === null || sites[site].name === subject
    : failure === 'host' && !part && name === subject;

/**
 * Returns a function that gives the highest load, as a share of the processors, among the hosts that gain machines in a
 * failure, and the machines of those hosts. Without a failure, all hosts count.
 */
export const loadsAfterIn = (
  world: World,
  { assumptions = [], evidence }: Pick<Scenario, 'assumptions' | 'evidence'>,
) => {
  const waiting = vmsLackingCapacity(evidence);
  // Only known loads count, because an assumed one must not cause a host purchase.
  const isGuessed = assumptions.some(({ topic, answered }) => topic === 'load' && !answered);
  const running = openDesign(world).workloads.filter(({ id }) => {
    const { phase, name, load } = world.vms[id];
    return (isActive(phase) || waiting.has(name)) && (load?.processors !== undefined || !isGuessed);
  });
  const hosts = Object.values(world.hosts);
  return (strike?: Strike): { share: number; vms: VmId[] } => {
    const left = hosts.filter(
      (host) => host.power.kind === 'on' && !(strike && isLostIn(world, strike, host)),
    );
    const takers = new Map(hosts.map((host) => [host.id, takersOf(left, host)]));
    const isOfArray = strike && !strike.part && (strike.failure === 'storage' || strike.failure === 'array');
    const losesDisks = ({ luns }: Vm) =>
      isOfArray && luns.some((lun) => world.arrays[world.luns[lun].array].name === strike.subject);
    const placed = running.map(({ id, processors }) => {
      const vm = world.vms[id];
      const own = losesDisks(vm) ? [] : takers.get(vm.lastHost)!;
      const on = own.length === 0 && vm.replica ? takers.get(vm.replica.host)! : own;
      return { id, processors, on, moves: !own.includes(world.hosts[vm.lastHost]) };
    });
    return [...Map.groupBy(placed, ({ on }) => on.at(0)).values()]
      .filter((own) => own[0].on.length > 0 && (!strike || own.some(({ moves }) => moves)))
      .map((own) => ({
        share: sumOf(own, (it) => it.processors) / sumOf(own[0].on, (it) => it.logicalCpus),
        vms: own.map(({ id }) => id),
      }))
      .reduce((a, b) => (b.share > a.share ? b : a), { share: 0, vms: [] });
  };
};
