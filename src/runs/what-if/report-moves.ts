/** Whether another node would bring back machines that are down, so that they need not wait for a repair of their own host. */
import { nameIn } from '../../engine/checks/names.ts';
import { obstacleOn } from '../../engine/checks/obstacles.ts';
import { candidatesOf } from '../../engine/answers/diagnosis/stopped-machine.ts';
import { vmHost } from '../../domain/machines/vm-status.ts';
import { accepts } from '../../engine/answers/offers/refusal.ts';
import { withSeed } from '../../engine/engine.ts';
import type { VmId, HostId } from '../../domain/ids.ts';
import { MINUTE, type SimMs, SECOND } from '../../domain/units.ts';
import { aboutText } from '../../domain/diagnosis/wording.ts';
import type { RecoveryPlan } from '../../domain/outages/recovery-plan.ts';
import type { World } from '../../engine/kernel/world.ts';

/** Each host costs a play, in which the machines move one after another. */
const MOST = { hosts: 4, vms: 16, ms: 20 * MINUTE };
const LOOK_MS = 5 * SECOND;

/** How long it takes until all are available there; null if one is not, or if another machine suffers. */
const backAfter = (world: World, down: readonly VmId[], to: HostId): SimMs | null => {
  const copy = withSeed(world, world.seed);
  const { vms } = copy.world;
  const end = world.now + MOST.ms;
  const waitUntil = (isDone: () => boolean) => {
    while (copy.world.now < end) {
      copy.runUntil(copy.world.now + LOOK_MS);
      if (isDone()) return true;
    }
    return false;
  };
  for (const group of new Set(down.map((vm) => vms[vm].group))) {
    if (!group || !copy.order('moveGroup', { group, to }).ok) return null;
    if (!waitUntil(() => down.every((vm) => !vms[vm]?.migration))) return null;
  }
  for (const vm of down) if (vmHost(world.vms[vm].phase) === null) copy.order('startVm', { vm });
  const isBack = () =>
    Object.values(vms).every(({ id, outage }) => !outage || (!down.includes(id) && world.vms[id]?.outage));
  return waitUntil(isBack) ? copy.world.now - world.now : null;
};

export const moveFor = (world: World, down: readonly VmId[]): { to: HostId; ms: SimMs } | null => {
  const first = world.vms[down[0]];
  if (down.length > MOST.vms || !first.group) return null;
  const hosts = candidatesOf(world, first)
    .filter(
      (to) =>
        !obstacleOn(world, first, to) &&
        !world.hosts[to].maintenance &&
        accepts(world, 'moveGroup', { group: first.group!, to }),
    )
    .sort((a, b) => world.hosts[a].vms.length - world.hosts[b].vms.length);
  for (const to of hosts.slice(0, MOST.hosts)) {
    const ms = backAfter(world, down, to);
    if (ms !== null) return { to, ms };
  }
  return null;
};

/** For a plan that only replaces parts of a running host. */
export const moveWayText = (world: World, down: readonly VmId[], { steps }: RecoveryPlan): string => {
  const move = steps.every(({ fault }) => fault?.kind === 'nicFailure') && moveFor(world, down);
  return move
    ? `Or move ${down.length > 1 ? 'them' : 'it'} to ${nameIn(world)(move.to)} by quick migration, without a repair, in about ${aboutText(move.ms)}.`
    : '';
};
