/** The steps of a recovery that work on machines, each with its copy and its point. */
import { holdsData, PROMOTION_MS } from '../../../../domain/backup/disaster.ts';
import type { MachineOutcome } from '../../../../domain/backup/outcome.ts';
import { hourlyText } from '../../../../domain/backup/stores.ts';
import { sentences } from '../../../../domain/diagnosis/wording.ts';
import type { SimEvent } from '../../../../domain/events.ts';
import type { VmId } from '../../../../domain/ids.ts';
import { limitText } from '../../../../domain/targets/time-text.ts';
import { promotedIn } from '../../../../engine/answers/recovery/play-disaster.ts';
import { recoveryTime } from '../../../../engine/hardware/recovery-times.ts';
import type { World } from '../../../../engine/kernel/world.ts';
import { serverName } from '../../../../engine/manage/replica/ends.ts';
import { isProvider } from '../../../../engine/manage/recovery/waits.ts';
import {
  isAlike,
  joined,
  machineStepText,
  queueOf,
  type MachineStepKind,
} from '../../../../domain/failures/step-text.ts';
import { assumptionOf, isFailover, pointSource } from './phases.ts';
import type { Recovery } from './recovery.ts';
import { storeName } from './survivors.ts';
import type { Assumption, PlayedStep, StepSource } from '../../../../domain/failures/outcome.ts';

/** The work that brought one machine back, as a step of its own. `turn` is its place among the failovers. */
export type Return = { vm: VmId; turn: number; step: PlayedStep };

const KIND_OF = {
  cluster: 'restart',
  failover: 'failOver',
  restore: 'restore',
  reinstall: 'install',
} as const;

const BEGINS: Partial<Record<MachineStepKind, SimEvent['kind']>> = {
  restore: 'restoreWriting',
  mount: 'mountBegan',
  install: 'installBegan',
};

const PROMOTION = { label: 'Promoting another domain controller takes', value: limitText(PROMOTION_MS) };
const WITH_PROMOTION = 'and promote to domain controller';

const rateOf = ({ stores }: World, store: MachineOutcome['store']): Assumption | null =>
  store && {
    label: `${stores[store].name} restores without errors, ${stores[store].tested.measuredOn ? 'as measured, ' : ''}at`,
    value: hourlyText(stores[store].restoreMBs),
  };

const stepFor = (
  kind: MachineStepKind,
  name: string,
  more: Pick<PlayedStep, 'fromMs' | 'toMs'> & Partial<PlayedStep>,
): PlayedStep => ({
  kind,
  text: machineStepText(kind, [name], more.copy),
  role: kind === 'restart' ? null : 'administrator',
  isAssumed: false,
  assumption: null,
  machines: [name],
  services: [],
  ...more,
});

type Used = Pick<MachineOutcome, 'vm' | 'by' | 'store' | 'pointAt' | 'downtimeMs' | 'ranFromStore'>;

const sourceOf = ({ before, outcome, survivors }: Recovery, used: Used, name: string): StepSource => {
  const [vm, at] = [before.vms[used.vm], used.pointAt!];
  const newer = holdsData(vm) ? (survivors.ofVm.get(vm.id) ?? []).filter((it) => it.at > at) : [];
  return {
    name,
    point: outcome.breakIn ? 'clean' : 'newest',
    ageMs: outcome.failsAt - at,
    withLogs: used.store && before.stores[used.store].logs?.machines.includes(vm.id) ? [vm.name] : [],
    newer: newer.map((it) => it.name),
  };
};

/** Returns the words for the copy that a machine went back to, and its point. */
const copyOf = (recovery: Recovery, used: Used): Pick<PlayedStep, 'copy' | 'source'> => {
  const { before, outcome } = recovery;
  const { vm, by, store, ranFromStore } = used;
  const from = (words: string, name: string) => ({
    copy: `${words} ${name}`,
    source: sourceOf(recovery, used, name),
  });
  const took = (name: string) =>
    outcome.steps.some((it) => it.name === name && 'vm' in it.args && it.args.vm === vm);
  if (by === 'restore')
    return from(
      ranFromStore ? 'straight from' : 'from',
      took('restoreCheckpoint') ? 'a checkpoint' : storeName(before, store),
    );
  if (by !== 'failover') return {};
  const { replica, luns } = before.vms[vm];
  if (replica && took('failOverVm')) return from('to the replicas on', serverName(before, replica));
  const other = before.arrays[before.luns[luns[0]].array].replication?.to;
  return from('to the copy on', other ? before.arrays[other].name : 'the other array');
};

/** The dangers of a step that uses a copy. */
const warningsOf = (
  { before, outcome }: Recovery,
  { store, ranFromStore }: Used,
  isPromoted: boolean,
): string =>
  sentences(
    isPromoted && 'Use only its other data: the directory comes from a working domain controller.',
    outcome.breakIn !== undefined && 'Keep each machine isolated until it is checked.',
    ranFromStore === true &&
      `Until it is copied back, a machine has no backup, and loses its changes if ${isProvider(before, store) ? '' : 'its host or '}${storeName(before, store)} fails.`,
  );

/** The machines that were off are restored too, although no downtime is measured for them. */
const restoredWhileOff = ({ outcome, events }: Recovery): Used[] => {
  const measured = new Set(outcome.machines.map(({ vm }) => vm));
  return events.flatMap(({ kind, ids: { vm, store = null }, data, at }) =>
    kind === 'backupRestored' && !measured.has(vm!)
      ? {
          vm: vm!,
          by: 'restore' as const,
          store,
          pointAt: Number(data!.backupAt),
          downtimeMs: at - outcome.failsAt,
        }
      : [],
  );
};

/** Returns the machines that went down and came back, in the order of their return. */
export const returnsOf = (recovery: Recovery, phases: readonly PlayedStep[]): Return[] => {
  const { before, world, outcome, events } = recovery;
  const { failsAt, machines, steps } = outcome;
  const failoverAt = steps.find(isFailover)?.at;
  const eventsOf = Map.groupBy(events, ({ ids }) => ids.vm);
  const promoted = promotedIn(world, before.nextFact);
  const turns = new Map(steps.flatMap(({ name, args }, i) => (name === 'failOverVm' ? [[args.vm, i]] : [])));
  return [...machines, ...restoredWhileOff(recovery)]
    .flatMap((used) => {
      const { vm, by, store, downtimeMs: toMs } = used;
      if (by === null || toMs === null) return [];
      const kind = used.ranFromStore ? 'mount' : KIND_OF[by];
      const begunAt =
        kind === 'failOver' ? failoverAt : eventsOf.get(vm)?.findLast((it) => it.kind === BEGINS[kind])?.at;
      const ownMs = (begunAt ?? Infinity) - failsAt;
      // Without an event of its own, the work began with the end of the last phase before it.
      const afterMs = Math.max(0, ...phases.flatMap((it) => (it.toMs <= toMs ? it.toMs : [])));
      const { copy, source } = copyOf(recovery, used);
      const step = stepFor(kind, before.vms[vm].name, {
        fromMs: ownMs <= toMs ? ownMs : afterMs,
        toMs,
        copy,
        source,
        ...(source && { hint: warningsOf(recovery, used, promoted.has(vm)) || undefined }),
        ...(kind === 'restore' && { assumption: rateOf(before, store) }),
        ...(kind === 'install' && { isAssumed: true, assumption: assumptionOf(before, 'installHours') }),
        ...(promoted.has(vm) && {
          copy: copy ? `${copy}, ${WITH_PROMOTION}` : WITH_PROMOTION,
          isAssumed: true,
          assumption: PROMOTION,
        }),
      });
      return { vm, turn: turns.get(vm) ?? 0, step };
    })
    .sort((a, b) => a.step.toMs - b.step.toMs);
};

/** Machines that start together share a step. A store takes one after another, so its step ends with each service. */
export const sharedSteps = (returns: readonly Return[]): PlayedStep[] => {
  const steps: PlayedStep[] = [];
  const open = new Map<string, number>();
  for (const { step } of returns.toSorted((a, b) => a.step.fromMs - b.step.fromMs || a.turn - b.turn)) {
    const isQueued = ['restore', 'mount', 'copyBack'].includes(step.kind);
    const key = isQueued ? queueOf(step) : `${queueOf(step)} ${step.fromMs}`;
    const at = open.get(key);
    if (at !== undefined && isAlike(steps[at], step)) steps[at] = joined(steps[at], step);
    else open.set(key, steps.push(step) - 1);
    if (isQueued && step.services.length > 0) open.delete(key);
  }
  return steps;
};

/** Last of all, the machines that run from a store are copied to their own storage. */
export const copiesBack = ({ before, outcome: { failsAt }, events }: Recovery): PlayedStep[] => {
  const begunAt = new Map(events.flatMap((it) => (it.kind === 'restoreWriting' ? [[it.ids.vm, it.at]] : [])));
  return sharedSteps(
    events
      .filter(({ kind }) => kind === 'vmCopiedFromStore')
      .map(({ ids: { vm, store }, at }) => ({
        vm: vm!,
        turn: 0,
        step: stepFor('copyBack', before.vms[vm!].name, {
          fromMs: begunAt.get(vm)! - failsAt,
          toMs: at - failsAt,
          copy: `from ${storeName(before, store)} to production storage`,
          hint: 'Users keep working, slowly until the copy is complete.',
        }),
      })),
  );
};

/** The physical servers, except the one with which the directory is recovered after an attack. */
export const serverSteps = ({ before, outcome: { failsAt }, events, survivors }: Recovery): PlayedStep[] =>
  events.flatMap(({ kind, ids: { server }, data, at }) => {
    if (kind !== 'serverRebuilt' || data!.how === 'restored') return [];
    const [{ name, roles }, toMs] = [before.servers[server!], at - failsAt];
    if (data!.how === 'reinstalled') {
      const isPromoted = roles.includes('directory');
      const ms = isPromoted ? PROMOTION_MS : recoveryTime(before, 'install');
      const times = { fromMs: Math.max(0, toMs - ms), toMs, isAssumed: true };
      return stepFor('install', name, { ...times, ...(isPromoted && { copy: WITH_PROMOTION }) });
    }
    const point = survivors.ofServer.get(server!);
    const source = point
      ? pointSource(storeName(before, point.store), 'newest', failsAt - point.at)
      : undefined;
    return stepFor('restore', name, { fromMs: toMs, toMs, copy: source && `from ${source.name}`, source });
  });
