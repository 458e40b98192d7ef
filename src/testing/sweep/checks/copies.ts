/** Compares what the console says about the copies of encrypted virtual machines with what its actions then do. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import { isEncrypted, lastEncryptedAt } from '../../../simulation/domain/machines/encryption.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import type { AnyAction } from '../../../simulation/engine/answers/diagnosis/copy-threat.ts';
import { diagnose } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { restoreEngine, type Engine } from '../../../simulation/engine/engine.ts';
import type { ListedCopy } from '../../../simulation/domain/backup/copies.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import type { DescribedPlan } from '../../../simulation/domain/outages/recovery-plan.ts';
import { timeText } from '../../../simulation/domain/text/clock-text.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';

/** Recovery points last a day at most. */
const LATER = [MINUTE, 30 * MINUTE, 3 * HOUR, 26 * HOUR];

const listOf = (engine: Engine, vm: VmId) => {
  const list = answer(engine, 'copies', { vm });
  return 'copies' in list ? list.copies : [];
};

/** Returns the time of the newest clean copy at each later instant. Data that is no longer encrypted needs none. */
const newestCleanAfter = (original: Engine, vm: VmId, action: AnyAction | null): SimMs[] => {
  const engine = restoreEngine(original.snapshot());
  if (action) engine.order(action.name, action.args);
  return LATER.map((ms) => {
    engine.runUntil(original.world.now + ms);
    if (!isEncrypted(engine.world.vms[vm] ?? {})) return Infinity;
    return Math.max(...listOf(engine, vm).flatMap(({ at, isClean }) => (isClean ? at : [])));
  });
};

/** Returns the remedies of the warnings, and the steps of the plan that can be taken now. */
const adviceIn = (engine: Engine, plan: DescribedPlan): AnyAction[] => [
  ...diagnose(engine.world).warnings.flatMap(({ action, repairs }): AnyAction[] => [
    ...(action ? [action] : []),
    ...repairs.map(({ id }) => ({ name: 'healFault' as const, args: { fault: id } })),
  ]),
  ...plan.stages.flatMap(({ isReady, steps }) => (isReady ? steps : [])),
];

const harmfulAdvice = (engine: Engine, plan: DescribedPlan, vm: VmId): string[] => {
  const newest = Math.max(...listOf(engine, vm).flatMap(({ at, isClean }) => (isClean ? at : [])));
  if (newest === -Infinity) return [];
  const anyway = newestCleanAfter(engine, vm, null);
  return adviceIn(engine, plan).flatMap((action) =>
    newestCleanAfter(engine, vm, action).some((at, i) => at < Math.min(newest, anyway[i]))
      ? `advice that destroys a clean copy: ${action.name}, for ${vm}`
      : [],
  );
};

export const isRecovery = ({ kind }: SimEvent): boolean =>
  ['backupRestored', 'checkpointRestored', 'replicaFailedOver', 'copyMadeWritable'].includes(kind);

/** The log states the loss that the list gave. `copy-losses.test.ts` measures that loss. */
const untrueLoss = ({ world }: Engine, vm: VmId, copy: ListedCopy): string[] => {
  const { lastRestore, replica } = world.vms[vm];
  const logged = { backup: lastRestore, recoveryPoint: replica?.lastFailover }[copy.kind as string];
  // The log of the last step leaves out the work that the cancellation has discarded.
  if (copy.steps.some(({ name }) => name === 'cancelFailover')) return [];
  return logged && Math.abs(logged.workLostMs - copy.workLostMs) > SECOND
    ? [`a copy loses other work than the list says: ${copy.id} of ${vm}`]
    : [];
};

/** Goes back to each copy. A restore or a site failover may be cut short by a fault, and is then not judged. */
const untrueStates = (original: Engine, vm: VmId): string[] =>
  listOf(original, vm).flatMap((copy) => {
    const { id, kind, isClean, steps } = copy;
    if (steps.length === 0) return [];
    const engine = restoreEngine(original.snapshot());
    const refused = steps.find(({ name, args }) => !engine.order(name, args).ok);
    if (refused) return `a step to a copy is refused: ${refused.name}, for ${id} of ${vm}`;
    const { now } = engine.world;
    engine.runUntil(now + (kind === 'backup' || kind === 'arrayCopy' ? 12 * HOUR : 10 * MINUTE));
    const after = engine.world.vms[vm];
    if (kind === 'backup' && (after.lastRestore?.at ?? -1) < now) return [];
    const arrayIn = ({ world }: Engine) => world.luns[after.luns[0]].array;
    if (kind === 'arrayCopy' && arrayIn(engine) === arrayIn(original)) return [];
    return isEncrypted(after) === isClean
      ? `a copy is not what the list says: ${id} of ${vm}`
      : untrueLoss(engine, vm, copy);
  });

/** A recovery point must last until the time that the list gives. */
const brokenPromises = (original: Engine, vm: VmId): string[] => {
  const engine = restoreEngine(original.snapshot());
  return listOf(original, vm)
    .filter(({ kind, expiresAt }) => kind === 'recoveryPoint' && (expiresAt ?? 0) > original.world.now)
    .toSorted((a, b) => a.expiresAt! - b.expiresAt!)
    .flatMap(({ id, expiresAt }) => {
      engine.runUntil(expiresAt! - 1);
      return listOf(engine, vm).some((it) => it.id === id)
        ? []
        : `a copy goes before its time: ${id} of ${vm}`;
    });
};

/** A warning that gives the age of a replica must call it encrypted exactly if the list does. */
const untrueWarnings = (engine: Engine, vm: VmId): string[] => {
  const latest = listOf(engine, vm).find(
    ({ kind, access }) => kind === 'recoveryPoint' && access === 'direct',
  );
  return diagnose(engine.world).warnings.flatMap((it) =>
    it.kind === 'replica' &&
    it.vms.includes(vm) &&
    it.lastCopyAt !== null &&
    latest?.isClean === (it.encrypted ?? []).includes(vm)
      ? `a warning and the list disagree about an encrypted copy of ${vm}`
      : [],
  );
};

/** Takes the steps of the plan. Each must name the copy that it uses, and the removal of a clean copy must be announced. */
const untrueStages = (original: Engine, { stages }: DescribedPlan, vm: VmId): string[] => {
  const engine = restoreEngine(original.snapshot());
  const { world } = engine;
  const since = lastEncryptedAt(world.vms[vm])!;
  const isAnnounced = stages.some(({ risk }) => risk?.includes(`of ${world.vms[vm].name}`));
  return stages.flatMap(({ steps, text }) =>
    steps.flatMap(({ at, name, args }) => {
      engine.runUntil(at);
      const before = listOf(engine, vm);
      engine.order(name, args as never);
      if (!('vm' in args) || args.vm !== vm) return [];
      const after = listOf(engine, vm);
      const isRemoved = ({ id, at: taken, isClean, expiresAt }: ListedCopy) =>
        isClean &&
        taken < since &&
        !after.some((it) => it.id === id && (it.expiresAt ?? Infinity) >= (expiresAt ?? Infinity));
      const usedAt =
        name === 'failOverVm'
          ? world.vms[vm].replica?.lastFailover?.pointAt
          : 'backup' in args
            ? before.find((it) => it.backup === args.backup)?.at
            : undefined;
      const isNamed =
        usedAt === undefined ||
        steps.length > 1 ||
        text.includes(timeText(world.datacenter.startsAt, usedAt));
      return [
        ...(isNamed ? [] : [`a step does not name its copy: ${text}`]),
        ...(before.some(isRemoved) && !isAnnounced ? [`a step removes a clean copy silently: ${text}`] : []),
      ];
    }),
  );
};

/** A quicker copy must bring its virtual machine back at the time that it says. */
const untrueChoices = (original: Engine, { quickerCopies = [] }: DescribedPlan): string[] =>
  quickerCopies.flatMap(({ vm, copy, steps, backAt }) => {
    const engine = restoreEngine(original.snapshot());
    for (const { name, args } of steps) engine.order(name, args);
    engine.runUntil(backAt);
    return isServing(engine.world.vms[vm]) ? [] : `a quicker copy is not back in time: ${copy} of ${vm}`;
  });

export const untrueCopies = (engine: Engine): string[] => {
  const hit = Object.values(engine.world.vms).filter((vm) => lastEncryptedAt(vm) !== null);
  if (hit.length === 0) return [];
  const plan = answer(engine, 'recoveryPlan', {});
  return hit
    .flatMap((vm) => [
      ...(isEncrypted(vm) ? [...untrueStates(engine, vm.id), ...harmfulAdvice(engine, plan, vm.id)] : []),
      ...brokenPromises(engine, vm.id),
      ...untrueWarnings(engine, vm.id),
      ...untrueStages(engine, plan, vm.id),
    ])
    .concat(untrueChoices(engine, plan));
};
