/** The steps of an outage, read from its events. */
import type { SimEvent, SimEventName } from '../events.ts';
import type { ClusterId, GroupId } from '../ids.ts';
import type { Outage, Vm } from '../records/virtual-machines.ts';
import type { SimMs } from '../units.ts';
import { afterFreeze } from './freezes.ts';
import { DISASTER_STEPS, disasterStepsOf } from '../film/disaster-steps.ts';

export type OutagePhase = { label: string; ms: number; tone: 'error' | 'busy' };

/** The step that each kind of event begins. */
const BEGINS: Partial<Record<SimEventName, string>> = {
  vmDied: 'Down',
  vmWorkerCrashed: 'Down',
  guestHung: 'Down',
  resourceFailed: 'Down',
  groupFailed: 'Down',
  groupStranded: 'Down',
  groupStaysOffline: 'Down',
  groupUnmonitored: 'Unmonitored',
  vmPausedWithoutStorage: 'Paused-Critical',
  vmPausedCritical: 'Paused-Critical',
  groupTakenOver: 'Disk',
  groupOwnerChanged: 'Disk',
  vmStarting: 'Boot',
  vmReset: 'Boot',
  guestStopError: 'Boot',
  guestBooted: 'App',
  vmSaving: 'Save memory',
  vmSaved: 'Saved',
  moveCopying: 'Copy files',
  moveOverSan: 'Move LUN',
  vmRestoring: 'Restore memory',
  livePaused: 'Pause',
  vmotionPaused: 'Pause',
  vmConverting: 'Convert',
  haCannotRestart: 'Down',
  vmPaused: 'Paused',
  vmShuttingDown: 'Shut down',
  vmShutDown: 'Off',
  vmTurnedOff: 'Off',
  groupNotStarted: 'Off',
  groupKeptOffline: 'Down',
  startWaitsForPriority: 'Start order',
  startWaitsForSet: 'Start order',
  startWaitsForOwner: 'Start order',
};

/** A saved machine whose group changes its owner this soon was saved for that move. */
const HANDOVER_MS = 15_000;

export type OutageStep = { label: string; at: SimMs };

const DETECTION = 'Detection';

/** The events by which a node is lost without notifying the others. */
const SILENT_LOSSES: ReadonlySet<SimEventName | undefined> = new Set<SimEventName>([
  'hostPowerLost',
  'hostStopError',
  'serviceKilled',
]);

const isAwaitedByHa = ({ esx }: Vm, { kind, cause }: SimEvent, events: readonly SimEvent[]): boolean =>
  kind === 'vmDied' &&
  esx?.restarts === true &&
  (esx.restart?.step === 'detecting' ||
    events.some((it) => it.kind === 'haHostFailed' && it.cause === cause));

/** Events with which a virtual machine can leave its group or get another. */
const REGROUPS: ReadonlySet<SimEventName> = new Set<SimEventName>([
  'vmMoved',
  'vmMadeStandalone',
  'vmMadeHighlyAvailable',
]);

/**
 * Returns a function from an event id to the machine's group at that event. A former group is null if no event names
 * it.
 */
const groupsOf = (
  vm: Vm,
  { because }: Outage,
  events: readonly SimEvent[],
): ((at: number) => GroupId | null) => {
  const change = events.find(({ id, kind, ids }) => id > because && ids.vm === vm.id && REGROUPS.has(kind));
  if (!change) return () => vm.group;
  const named = events.findLast(
    ({ id, kind, ids }) =>
      id < change.id && ids.vm === vm.id && (ids.group !== undefined || REGROUPS.has(kind)),
  );
  return (at) => (at < change.id ? (named?.ids.group ?? null) : vm.group);
};

/** Whether the outage begins with a failure that the cluster has yet to notice, by heartbeats or by a health check. */
const awaitsDetection = (
  vm: Vm,
  { from, because, planned }: Outage,
  events: readonly SimEvent[],
): boolean => {
  const first = events.find(({ id }) => id === because);
  if (planned || first?.at !== from) return false;
  if (vm.group === null) return isAwaitedByHa(vm, first, events);
  if (first.kind === 'guestHung') return vm.checkHeartbeat && vm.integration.heartbeat;
  return (
    first.kind === 'vmWorkerCrashed' || SILENT_LOSSES.has(events.find(({ id }) => id === first.cause)?.kind)
  );
};

const recordedSteps = (
  vm: Vm,
  outage: Outage,
  events: readonly SimEvent[],
  cluster?: ClusterId,
): OutageStep[] => {
  const { from, because, endedBy, planned } = outage;
  const groupAt = groupsOf(vm, outage, events);
  const isUnnoticed = awaitsDetection({ ...vm, group: groupAt(because) }, outage, events);
  const steps = [{ label: planned ? 'Unavailable' : isUnnoticed ? DETECTION : 'Down', at: from }];
  for (const { id, at, kind, ids } of events) {
    if (at < from || id > (endedBy ?? id)) continue;
    const last = steps.at(-1)!;
    const isOwn =
      id >= because + Number(isUnnoticed) && (ids.vm ? ids.vm === vm.id : ids.group === groupAt(id));
    // A cluster that has stopped detects nothing.
    const hasStopped =
      kind === 'clusterDown' && last.label === DETECTION && ids.cluster === (cluster ?? ids.cluster);
    const isPlaced = kind === 'haHostFailed' && last.label === DETECTION && at > last.at;
    const label = hasStopped ? 'Down' : isPlaced ? 'Placement' : isOwn ? BEGINS[kind] : undefined;
    if (label === undefined || label === last.label) continue;
    const isHandover = last.label === 'Saved' && label === 'Disk' && at - last.at < HANDOVER_MS;
    // A machine stays saved or off when its group moves.
    if (label === 'Disk' && !isHandover && (last.label === 'Saved' || last.label === 'Off')) continue;
    if (isHandover || at <= last.at) last.label = label;
    else steps.push({ label, at });
  }
  return steps;
};

/** `cluster` is that of the virtual machine, and can be left out if the events concern no other. */
export const outageStepsOf = (
  vm: Vm,
  outage: Outage,
  events: readonly SimEvent[],
  cluster?: ClusterId,
): OutageStep[] => {
  const { from, to, frozenUntil } = outage;
  const later = frozenUntil === to ? [] : recordedSteps(vm, afterFreeze(outage), events, cluster);
  const steps = frozenUntil === undefined ? later : [{ label: 'Frozen', at: from }, ...later];
  const disaster = disasterStepsOf(vm, outage, events);
  if (!disaster) return steps;
  const { until, steps: waits } = disaster;
  const [first, ...others] = waits;
  const before = steps.filter(({ at }) => at < first.at);
  return [
    ...before,
    { ...first, at: Math.max(first.at, from) },
    ...others,
    ...steps.filter(({ at }) => at >= until),
  ];
};

const WAITS: ReadonlySet<string> = new Set([
  'Down',
  'Frozen',
  DETECTION,
  'Unmonitored',
  'Paused-Critical',
  DISASTER_STEPS.unnoticed,
  DISASTER_STEPS.lost,
  DISASTER_STEPS.unordered,
  DISASTER_STEPS.hardware,
]);

/** `isShared`: the virtual machine is on a Cluster Shared Volume. */
export const outagePhasesOf = (steps: readonly OutageStep[], end: SimMs, isShared: boolean): OutagePhase[] =>
  steps
    .map(({ label, at }, i, all): OutagePhase => ({
      // A shared volume stays where it is.
      label: label === 'Disk' && isShared ? 'Owner' : label,
      ms: (all[i + 1]?.at ?? end) - at,
      tone: WAITS.has(label) ? 'error' : 'busy',
    }))
    .filter(({ ms }) => ms > 0);
