/** What would have helped against a disaster. It follows from what was lost and waited for, and promises no times. */
import type { ActionArgs } from '../../../simulation/domain/actions.ts';
import { CLOUD_STORE, hourlyText, covers } from '../../../simulation/domain/backup/stores.ts';
import { machinesText } from '../../../simulation/domain/diagnosis/wording.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { restoredVms } from '../headline/lost-work.ts';
import { isAttack, lostMachinesIn, withoutCopyIn } from './current.ts';
import type { Disaster } from '../../../simulation/domain/backup/disaster.ts';
import { whose } from './survivors.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { maxOf } from '../../../lib/format/numbers.ts';
import { HOUR } from '../../../simulation/domain/units.ts';

/** `store` is the backup store that the lesson proposes. */
export type DisasterLesson = { title: string; text: string; store?: ActionArgs['addBackupStore'] };

const ofLostData = ({ fault }: Disaster, state: DatacenterState): DisasterLesson[] => {
  const lost = withoutCopyIn(state);
  if (lost.length === 0) return [];
  const nameOf = nameOfIn(state.tables);
  const stores = [...state.tables.stores.values()];
  const store = { name: 'Immutable cloud', outside: true, ...CLOUD_STORE };
  if (!stores.some((it) => lost.some((vm) => covers(it, vm))))
    return [{ title: 'A backup', text: `No backup included ${machinesText(lost, { nameOf })}.`, store }];
  if (fault.kind === 'ransomwareAttack')
    return [{ title: 'An immutable or offline backup', text: 'Attackers cannot delete it.', store }];
  const kind = [...state.tables.disasters.values()].some(isAttack) ? 'An immutable' : 'A';
  return [
    {
      title: `${kind} backup outside ${'site' in fault ? nameOf(fault.site) : 'the building'}`,
      text: 'The same fire cannot reach it.',
      store,
    },
  ];
};

const ofHardware = ({ at, fault, vms }: Disaster, state: DatacenterState): DisasterLesson[] => {
  const order = [...state.tables.jobs.values()].find(
    (it) => it.kind === 'replaceHardware' && it.startedAt >= at,
  );
  const hasWaited =
    lostMachinesIn(state).some(({ blocker }) => blocker.step === 'hardware') ||
    restoredVms(state).some(({ lastRestore }) => (lastRestore?.at ?? -1) >= (order?.endedAt ?? Infinity));
  const noun = vms.some((vm) => state.tables.vms.get(vm)?.replica) ? 'More replicas' : 'Replicas';
  const title = `${noun} ${fault.kind === 'arrayDestroyed' ? 'on other storage' : 'in another site'}`;
  const lost = new Set(withoutCopyIn(state));
  const waited = vms.filter((vm) => !lost.has(vm) && !state.tables.vms.get(vm)?.replica);
  const who = waited.length > 0 ? whose(waited, state) : 'They';
  return hasWaited ? [{ title, text: `${who} would start in minutes, without new hardware.` }] : [];
};

const ofContainment = ({ at }: Disaster, { tables }: DatacenterState): DisasterLesson[] => {
  const job = [...tables.jobs.values()].find((it) => it.kind === 'containAttack' && it.startedAt >= at);
  if (!job?.endedAt) return [];
  const text = `Nothing could be restored in the ${formatDuration(job.endedAt - at)} until the attack was contained.`;
  return [{ title: 'A rehearsed response', text }];
};

/** Shorter restores hardly count beside the days that a recovery waits for other things. */
const LONG_RESTORES_MS = 4 * HOUR;

const ofRestores = ({ at }: Disaster, state: DatacenterState): DisasterLesson[] => {
  const { tables } = state;
  const ends = restoredVms(state).flatMap(({ lastRestore: it }) => (it && it.at >= at ? it.at : []));
  if (maxOf(ends, (end) => Math.abs(end - ends[0])) < LONG_RESTORES_MS) return [];
  const id = [...tables.jobs.values()].find((it) => it.kind === 'restoreMachines' && it.startedAt >= at)
    ?.queue?.store;
  const store = id && tables.stores.get(id);
  return store
    ? [
        {
          title: 'A faster restore',
          text: `${store.name} restores one machine at a time, at up to ${hourlyText(store.restoreMBs)}.`,
        },
      ]
    : [];
};

const MAX_LESSONS = 2;

/** Lost data comes before lost time. */
export const lessonsOf = (disaster: Disaster, state: DatacenterState): DisasterLesson[] =>
  [ofLostData, ofHardware, ofContainment, ofRestores]
    .flatMap((of) => of(disaster, state))
    .slice(0, MAX_LESSONS);
