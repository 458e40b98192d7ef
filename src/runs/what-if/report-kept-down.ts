/** The steps that end planned downtime, which the recovery plan leaves alone. */
import { repairText } from '../../domain/diagnosis/plan-text.ts';

import { nameIn } from '../../engine/checks/names.ts';
import type { World } from '../../engine/kernel/world.ts';
import { lowered, sentences } from '../../domain/diagnosis/wording.ts';
import type { VmId, HostId } from '../../domain/ids.ts';
import { formatCount } from '../../format/format.ts';
import type { RecoveryPlan } from '../../domain/outages/recovery-plan.ts';
import { listed } from '../../domain/text/listed.ts';
import { warningsIn } from '../../engine/answers/diagnosis/warnings/warnings.ts';
import { obstacleOn } from '../../engine/checks/obstacles.ts';
import type { Fault } from '../../domain/faults.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import { accepts } from '../../engine/answers/offers/refusal.ts';
import { withSeed } from '../../engine/engine.ts';
import { MINUTE } from '../../domain/units.ts';
import { same } from '../../domain/same.ts';
import { follow } from '../../engine/answers/recovery/plays.ts';
import { Rehearsal } from '../../engine/answers/recovery/rehearsal.ts';
import { atOnce } from '../../domain/slices.ts';
import { moveFor } from './report-moves.ts';
import { staysPaused } from './report-placement.ts';

const isInWay = (world: World, fault: Fault, vm: VmId, host: HostId): boolean => {
  if (fault.kind === 'lunLost' || fault.kind === 'lunFill') return world.vms[vm].luns.includes(fault.lun);
  if (fault.kind === 'hostStorageLoss')
    return fault.host === host && Boolean(obstacleOn(world, world.vms[vm], host));
  return (
    (fault.kind === 'networkDown' || (fault.kind === 'nicFailure' && fault.host === host)) &&
    world.networks[fault.network].purpose === 'guest'
  );
};

const needsResume = (world: World, id: HostId): boolean => {
  const { maintenance, node } = world.hosts[id];
  return maintenance
    ? staysPaused(world, id)
    : node !== null && world.nodes[node].paused && !world.clusters[world.nodes[node].cluster].updateRun;
};

/** Those that the steps leave down. Each may fit on its host, although not all do. */
const leftDown = (
  world: World,
  down: readonly VmId[],
  hosts: readonly HostId[],
  plan?: RecoveryPlan,
): VmId[] => {
  if (down.some((vm) => vmHost(world.vms[vm].phase) !== null)) return [];
  const play = new Rehearsal(world, new Set(down));
  if (plan) atOnce(follow(play, plan.steps, { until: plan.backAt, work: Infinity }));
  const copy = withSeed(play.world, world.seed);
  for (const host of new Set(hosts)) {
    copy.order('stopMaintenanceMode', { host });
    if (needsResume(world, host)) copy.order('resumeNode', { host });
  }
  copy.runUntil(copy.world.now + MINUTE);
  for (const vm of down) copy.order('startVm', { vm });
  copy.runUntil(copy.world.now + 10 * MINUTE);
  return down.filter((vm) => copy.world.vms[vm]?.outage);
};

/** For stopped machines that another node can start. */
export const movedText = (world: World, down: readonly VmId[]): string => {
  const move = down.every((vm) => vmHost(world.vms[vm].phase) === null) && moveFor(world, down);
  const nameOf = nameIn(world);
  return move
    ? `To end the planned downtime, move ${listed(down.map(nameOf), 3)} to ${nameOf(move.to)} and start ${down.length > 1 ? 'them' : 'it'}.`
    : '';
};

/** Empty if these steps would not help. */
export const keptText = (world: World, down: readonly VmId[], plan?: RecoveryPlan): string => {
  const isRepaired = plan?.leftAlone.length === 0;
  const isStarted = (host: HostId) =>
    plan?.steps.some((it) => it.name === 'startHost' && it.args.host === host);
  const hosts = down.map((id) => {
    const { group, lastHost } = world.vms[id];
    const owner = group && world.groups[group].owner;
    return owner ? world.nodes[owner].host : lastHost;
  });
  const off = [...new Set(hosts)].filter((host) =>
    warningsIn(world).some((it) => it.kind === 'shutDown' && it.host === host),
  );
  const prepared = [...new Set(hosts)].flatMap((host) => [
    ...(off.includes(host) && !isStarted(host) ? [`start ${nameIn(world)(host)}, then `] : []),
    ...(world.hosts[host].maintenance ? [`stop maintenance mode on ${nameIn(world)(host)}, then `] : []),
    ...(needsResume(world, host) &&
    down.some(
      (vm, i) =>
        hosts[i] === host && vmHost(world.vms[vm].phase) === null && !accepts(world, 'startVm', { vm }),
    )
      ? [`resume ${nameIn(world)(host)}, then `]
      : []),
  ]);
  const repairs = Object.values(world.faults).flatMap(({ fault }) => {
    if (plan?.steps.some((it) => same(it.fault, fault))) return [];
    const held = down.filter((vm, i) => isInWay(world, fault, vm, hosts[i]));
    const whose =
      held.length < down.length ? ` (which only ${listed(held.map(nameIn(world)), 3)} must wait for)` : '';
    return held.length > 0 ? `${lowered(repairText(fault, { nameOf: nameIn(world) }))}${whose}, then ` : [];
  });
  const moved = repairs.length > 0 && !plan?.steps.length && movedText(world, down);
  if (moved) return moved;
  const isCleared = (vm: VmId, host: HostId) =>
    plan?.steps.some(({ fault }) => fault && isInWay(world, fault, vm, host));
  const isObstructed = (vm: VmId, host: HostId) => {
    const obstacle = obstacleOn(world, world.vms[vm], host);
    return (
      obstacle &&
      !(down.length > 2 && obstacle.kind === 'memory') &&
      !(isRepaired && obstacle.kind === 'array')
    );
  };
  if (
    hosts.some(
      (host, i) =>
        !off.includes(host) &&
        (world.hosts[host].power.kind !== 'on' ||
          (repairs.length === 0 && !isCleared(down[i], host) && isObstructed(down[i], host))),
    )
  )
    return '';

  const verb = down.every((vm) => world.vms[vm].phase.kind === 'paused') ? 'resume' : 'start';
  const isAtOnce = prepared.length + repairs.length + (plan?.steps.length ?? 0) === 0;
  const isRefused = (vm: VmId) => vmHost(world.vms[vm].phase) === null && !accepts(world, 'startVm', { vm });
  if (isAtOnce && down.every(isRefused)) return '';
  const which =
    down.length <= 3
      ? listed(down.map(nameIn(world)))
      : `the ${formatCount(down.length)} ${down.every((vm) => ['saved', 'saving'].includes(world.vms[vm].phase.kind)) ? 'saved' : 'stopped'} machines`;

  const namesOf = (vms: readonly VmId[]) => listed(vms.map(nameIn(world)), 3);
  const isPlain = verb === 'start' && off.length + repairs.length === 0;
  const left = isPlain ? leftDown(world, down, hosts, plan) : [];
  const ready =
    isPlain && prepared.length > 0 && !plan?.steps.length && left.length === 0
      ? down.filter((vm, i) => !world.hosts[hosts[i]].maintenance && accepts(world, 'startVm', { vm }))
      : [];
  const where = down.every((vm, i) => world.vms[vm].lastHost !== hosts[i])
    ? ` (now on ${listed([...new Set(hosts)].map(nameIn(world)), 3)})`
    : '';
  return sentences(
    `To ${down.some((vm) => world.vms[vm].outage?.planned) ? 'end the planned downtime' : 'recover'}, ${isRepaired ? '' : repairs.join('')}${prepared.join('')}${verb} ${which}${where}.`,
    ready.length > 0 && `${namesOf(ready)} can be started at once.`,
    left.length > 0 && `${down.length > 1 ? namesOf(left) : 'It'} will need another host first.`,
  );
};
