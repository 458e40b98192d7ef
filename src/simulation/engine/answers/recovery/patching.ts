/** Plays the patching of one host: it is emptied and restarted, and its machines return. */
import type { HostId, VmId } from '../../../domain/ids.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import { DAY, SECOND, type SimMs } from '../../../domain/units.ts';
import { recoverFromDisaster } from './disaster-play.ts';
import type { Schedule } from './disaster-steps.ts';
import { moveHome } from './moves-home.ts';
import { repairsIn } from './moves.ts';
import { CALM_MS, TIMEOUT_MS, type Rehearsal } from './rehearsal.ts';
import type { Sliced } from '../../../../lib/slices.ts';

const POLL_MS = 10 * SECOND;

function* runWhile(play: Rehearsal, isBusy: () => boolean, maxMs = DAY): Sliced<void> {
  const { world } = play;
  for (const until = world.now + maxMs; isBusy() && world.now < until;)
    yield play.runUntil(world.now + POLL_MS);
}

function* empty(play: Rehearsal, host: HostId, vms: readonly VmId[]): Sliced<void> {
  const { world } = play;
  const { node, esx } = world.hosts[host];
  if (node !== null && play.order('evacuateNode', { host }))
    yield* runWhile(play, () => world.hosts[host].evacuation !== null);
  // The console has no maintenance mode for ESX, so each machine gets its own VMotion.
  for (const vm of esx ? vms : [])
    if (Object.values(world.hosts).some((it) => it.esx && play.order('liveMigrate', { vm, to: it.id })))
      yield* runWhile(play, () => world.vms[vm].job !== null);
  yield* runWhile(play, () => [...play.down].some((vm) => world.vms[vm].lastHost !== host), TIMEOUT_MS);
}

/**
 * The updates are not simulated: a host that still has machines is off for `updatesMs`. The restart of an empty host and
 * live migrations back to it stop nothing, and are left out.
 */
export function* patchHost(
  play: Rehearsal,
  host: HostId,
  updatesMs: SimMs,
  onWaiting: Schedule['onWaiting'],
): Sliced<void> {
  const { world } = play;
  const vms = world.hosts[host].vms.filter((id) => isServing(world.vms[id]));
  yield* empty(play, host, vms);
  const staying = vms.filter((id) => world.vms[id].lastHost === host);
  const hasSlowMoves = play.interruptions().some(({ vm }) => !staying.includes(vm));
  if (staying.length > 0) {
    onWaiting?.(world, staying);
    const at = world.now + updatesMs;
    if (!play.order('shutDownHost', { host }))
      play.order('injectFault', { fault: { kind: 'nodePowerLoss', host } });
    yield* runWhile(play, () => world.hosts[host].power.kind !== 'off');
    yield* recoverFromDisaster(play, { beginsAt: at, repairedAt: at, decidedAt: Infinity });
  }
  if (!hasSlowMoves) return;
  for (const step of repairsIn(world)) if ('host' in step.args && step.args.host === host) play.take(step);
  yield* moveHome(play, new Map(vms.map((vm) => [vm, host])), (step) => play.take(step));
  play.runUntil(world.now + CALM_MS);
}
