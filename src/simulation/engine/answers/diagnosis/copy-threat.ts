/**
 * Finds out whether an action would destroy the best clean copy of a virtual machine with encrypted data (R-1963). The
 * action is played on a copy of the datacenter, so no list of dangerous actions is needed. The diagnosis and the plan
 * advise no such action, and the console and the prompt warn of it.
 */
import type { VmCopy } from '../../../domain/backup/copies.ts';
import { copyName } from '../../../domain/backup/copy-text.ts';
import type { JobId, VmId } from '../../../domain/ids.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';
import { copyLossText } from '../../../domain/array-replication/loss.ts';
import { MINUTE, type SimMs } from '../../../domain/units.ts';
import type { Args, CommandName } from '../../../protocol/commands.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { lazyCopy } from '../../kernel/lazy-copy.ts';
import { readAll } from '../../kernel/small-tables.ts';
import type { World } from '../../kernel/world.ts';
import {
  cleanCopiesOf,
  cleanCopiesSince,
  copiesToKeep,
  datedClockIn,
  isInReach,
} from '../../manage/copies.ts';
import { engineOn } from '../../wiring/core.ts';
import { lazyEngineParts } from '../../wiring/lazy-rules.ts';
import { wiring } from '../../wiring/wiring.ts';
import { checkCommand, NO_DRY_RUN } from '../offers/refusal.ts';

/** Long enough for a repaired host to boot and replicate again. A play also waits for the action's job. */
export const HORIZON_MS = 20 * MINUTE;
/** The budget of queue entries for one play. */
const MAX_WORK = 3_000;

export type AnyAction = { name: CommandName; args: Args<CommandName> };

type KeptCopy = { vm: VmId; copy: VmCopy };

/** `endsAt`: when the copy would go at the earliest. `after`: the datacenter at the end of the play. */
export type CopyThreat = KeptCopy & { endsAt: SimMs; after: ReadWorld };

export const encryptedIn = (world: ReadWorld): VmId[] =>
  readAll(world.vms).flatMap((vm) => (isEncrypted(vm) && !vm.loss ? vm.id : []));

const cleanIn = (world: ReadWorld, vm: VmId): VmCopy[] =>
  Object.hasOwn(world.vms, vm) ? cleanCopiesOf(world, world.vms[vm]) : [];

/** Returns until when there is a copy as good as this one, or null if the virtual machine no longer needs it. */
const lastsUntil = (world: ReadWorld, { vm, copy }: KeptCopy): SimMs | null => {
  if (!Object.hasOwn(world.vms, vm)) return world.now;
  if (!isEncrypted(world.vms[vm])) return null;
  const asGood = cleanCopiesSince(world, world.vms[vm], copy.at).filter(
    (it) => isInReach(it) || !isInReach(copy),
  );
  return Math.max(world.now, ...asGood.map(({ expiresAt }) => expiresAt ?? Infinity));
};

/** Plays the action, or else only time up to `until`, and returns the earliest end of each copy. Null if it is refused. */
export const play = (world: ReadWorld, kept: readonly KeptCopy[], action: AnyAction | null, until: SimMs) => {
  const engine = engineOn(lazyCopy(world as World), wiring, () => lazyEngineParts);
  const after = engine.world;
  const reply = action && engine.order(action.name, action.args);
  if (reply?.ok === false) return null;
  const job = (reply?.value as { job?: JobId } | undefined)?.job;
  let ends: (SimMs | null)[] = kept.map(() => Infinity);
  for (let seenNextEventId = 0; ;) {
    const at = engine.nextAt() ?? Infinity;
    const isWaiting =
      at <= until || (at < Infinity && job !== undefined && after.jobs[job]?.state === 'running');
    const isOver = !isWaiting || after.nextSeq - world.nextSeq > MAX_WORK;
    if (isOver || after.nextFact !== seenNextEventId)
      ends = ends.map((end, i) => {
        const now = end === null ? null : lastsUntil(after, kept[i]);
        return now === null ? null : Math.min(end!, now);
      });
    if (isOver) return { after, ends: ends.map((end) => end ?? Infinity) };
    seenNextEventId = after.nextFact;
    engine.runUntil(at);
  }
};

/** Returns the copies of these virtual machines that would go sooner with the action than without it. */
export const threatsOf = (world: ReadWorld, vms: readonly VmId[], action: AnyAction): CopyThreat[] => {
  if (
    vms.length === 0 ||
    (!NO_DRY_RUN.includes(action.name) && checkCommand(world, action.name, action.args))
  )
    return [];
  const kept = vms
    .filter((vm) => Object.hasOwn(world.vms, vm) && isEncrypted(world.vms[vm]))
    .flatMap((vm) => copiesToKeep(world, world.vms[vm]).map((copy) => ({ vm, copy })));
  const played = kept.length > 0 && play(world, kept, action, world.now + HORIZON_MS);
  if (!played) return [];
  const { after, ends } = played;
  const sooner = kept
    .map((it, i) => ({ ...it, endsAt: ends[i], after }))
    .filter(({ copy, endsAt }) => endsAt < (copy.expiresAt ?? Infinity));
  const anyway = sooner.length > 0 ? play(world, sooner, null, after.now)!.ends : [];
  return sooner.filter(({ endsAt }, i) => endsAt < anyway[i]);
};

/** Says which copy would go, and what would be left. */
export const threatText = (world: ReadWorld, { vm, copy, endsAt, after }: CopyThreat): string => {
  const context = datedClockIn(world);
  const lasting = cleanIn(after, vm).filter(({ expiresAt }) => expiresAt === null);
  const [left, isKept] = [lasting.find(isInReach), lasting.some(({ at }) => at >= copy.at)];
  const what = `the ${left ? 'newest' : 'last'} clean copy of ${world.vms[vm].name}`;
  const when = endsAt > Math.max(after.now, world.now + MINUTE) ? ` at ${context.clock(endsAt)}` : '';
  const effect = isKept ? `puts ${what} out of reach` : `destroys ${what}${when}`;
  const rest = left ? ` That leaves ${copyName(left, context)}, which loses ${copyLossText(left)}.` : '';
  return `This ${effect}: ${copyName(copy, context)}.${rest}`;
};
