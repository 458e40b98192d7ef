/**
 * VMware HA. It has no votes: file locks keep a second host from starting a running virtual machine, so
 * any surviving host may try.
 */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { hasHa, type HaRestart } from '../../../domain/vmware/esx.ts';
import { powerUp } from '../../hyperv/boot.ts';
import { activeOn } from '../../hyperv/virtual-machine.ts';
import type { Ctx, ReadWorld, Rule, Rules } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { PRIORITY } from '../../kernel/priority.ts';
import { hostToStart, isCutOff, isUp, peersOf, type Host, type Machine } from './hosts.ts';

/** The default of das.failuredetectiontime. */
const DETECTION_MS = 15 * SECOND;
/** Both durations are our assumptions. */
const PLACING_MS = 12 * SECOND;
const RETRY_MS = 2 * MINUTE;

const setRestart = (ctx: Ctx, id: VmId, restart: HaRestart): void => {
  const vm = ctx.edit('vms', id);
  vm.esx = { ...vm.esx!, restart };
};

const tryAfter = (ctx: Ctx, vm: VmId, step: 'placing' | 'waiting', cause: CauseId): void => {
  const ms = step === 'placing' ? PLACING_MS : RETRY_MS;
  setRestart(ctx, vm, { step, until: ctx.world.now + ms });
  ctx.after(ms, 'vmware.haRestarts', { vm }, { class: PRIORITY.action, cause });
};

/**
 * Returns the virtual machines of these hosts at a restart step. The largest come first, while there is still memory
 * for them.
 */
const awaited = (world: ReadWorld, step: HaRestart['step'], hosts: readonly Host[]): Machine[] =>
  allOf(world.vms)
    .filter(({ esx, lastHost }) => esx?.restart?.step === step && hosts.some(({ id }) => id === lastHost))
    .sort((a, b) => b.ramMB - a.ramMB);

/** Rule: a host went down, and its virtual machines are about to. Those that were being stopped are not restarted. */
const hostLost: Rule<'host'> = (ctx, ids) => {
  const host = ctx.world.hosts[ids.host];
  if (!host.esx!.ha) return;
  for (const id of activeOn(ctx, host.id)) {
    const vm = ctx.world.vms[id];
    if (hasHa(vm, host) && !vm.loss && vm.phase.kind !== 'stopping' && vm.phase.kind !== 'saving')
      setRestart(ctx, id, { step: 'detecting', until: ctx.world.now + DETECTION_MS });
  }
  ctx.after(DETECTION_MS, 'vmware.haDetects', { host: host.id }, { class: PRIORITY.action });
};

/** Rule: the host has been silent for the detection time. Without another running host, no agent reports the failure. */
const haDetects: Rule<'host'> = (ctx, ids) => {
  const { world } = ctx;
  const host = world.hosts[ids.host];
  const data = { seconds: DETECTION_MS / SECOND };
  const isSeen = peersOf(world, host).some(({ power }) => power.kind === 'on');
  const cause = isSeen ? ctx.emit('haHostFailed', { host: host.id }, { data }) : ctx.cause;
  for (const { id } of awaited(world, 'detecting', [host]))
    tryAfter(ctx, id, isSeen ? 'placing' : 'waiting', cause);
};

/** Rule: a restart attempt is due. Only the first failed attempt is reported. */
const haRestarts: Rule<'vm'> = (ctx, ids) => {
  const { world } = ctx;
  const vm = world.vms[ids.vm];
  const restart = vm.esx?.restart;
  if (restart?.until !== world.now) return;
  const isFree = vm.move === null && (vm.fileWork === null || vm.fileWork.kind === 'merge');
  const host = isFree ? hostToStart(world, vm) : null;
  if (host !== null) return powerUp(ctx, vm.id, host, ctx.emit('haRestarting', { vm: vm.id, host }));
  const data = { name: world.hosts[vm.lastHost].esx!.cluster!, minutes: RETRY_MS / MINUTE };
  const isNews = restart.step === 'placing';
  tryAfter(ctx, vm.id, 'waiting', isNews ? ctx.emit('haCannotRestart', { vm: vm.id }, { data }) : ctx.cause);
};

/** Rule: a host has booted, and may have memory for virtual machines that are waiting to restart. */
const hostBack: Rule<'host'> = (ctx, ids) => {
  const { world } = ctx;
  for (const { id } of awaited(world, 'waiting', peersOf(world, world.hosts[ids.host])))
    tryAfter(ctx, id, 'placing', ctx.cause);
  networkChanges(ctx, ids);
};

/** Rule: a link or a route went up or down. */
const networkChanges: Rule = (ctx) => {
  for (const host of allOf(ctx.world.hosts)) {
    if (!host.esx?.ha || host.esx.isolated === isCutOff(host)) continue;
    const ms = host.esx.isolated ? 0 : DETECTION_MS;
    ctx.after(ms, 'vmware.haChecksIsolation', { host: host.id }, { class: PRIORITY.action });
  }
};

/** Rule: reports a change of isolation. The isolation response is "Leave powered on", so nothing else happens. */
const haChecksIsolation: Rule<'host'> = (ctx, ids) => {
  const host = ctx.edit('hosts', ids.host);
  const isolated = isCutOff(host);
  if (host.esx!.isolated === isolated) return;
  host.esx = { ...host.esx!, isolated };
  if (isUp(host)) ctx.emit(isolated ? 'haHostIsolated' : 'haHostReconnected', { host: host.id });
};

export const haRules: Rules = {
  'vmware.hostLost': hostLost,
  'vmware.haDetects': haDetects,
  'vmware.haRestarts': haRestarts,
  'vmware.hostBack': hostBack,
  'vmware.networkChanges': networkChanges,
  'vmware.haChecksIsolation': haChecksIsolation,
};
