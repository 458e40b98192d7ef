/**
 * Diagnoses what currently keeps clusters, virtual machines and applications down, and what weakens their protection. It only reads
 * the datacenter.
 *
 * It calls the same checks that the rules use to form or join a cluster, mount a LUN and start a virtual machine, and
 * never derives a blocker from the original cause of an outage. The result is data, which frames carry whenever it
 * changes. `domain/diagnosis/` turns it into text for the console, the report, the API and the command line.
 */
import { HEALTHY, type Diagnosis } from '../../../domain/diagnosis.ts';
import type { ClusterId, GuestClusterId, LunId, VmId } from '../../../domain/ids.ts';
import { same } from '../../../../lib/same.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Changed } from '../../../protocol/frames.ts';
import { stalledOn } from '../../checks/stalls.ts';
import { attackIn } from '../../hardware/disasters.ts';
import { isDirectoryLost } from '../../manage/recovery/controllers.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf, readAll } from '../../kernel/small-tables.ts';
import { applicationsDown, blockedApplications } from './applications.ts';
import { diagnoseCluster, clustersWithProblems } from './clusters.ts';
import { blockedAmong } from './machines.ts';
import { updateSuspects, hasNone, sortedIds, suspectsIn, type Suspects } from './suspects.ts';
import { warningsAmong } from './warnings/warnings.ts';
import { withReplicas } from './warnings/replicas.ts';
import type { World } from '../../kernel/world.ts';
import { lookAhead, type LookAheadQuestion } from './look-ahead.ts';
import { unplayed, withStart } from './promises.ts';
import { untilNextTurn } from '../../kernel/indexes.ts';

type Among = {
  clusters: readonly ClusterId[];
  vms: Iterable<VmId>;
  luns: Iterable<LunId>;
  applications?: readonly GuestClusterId[];
};

/** Diagnoses only the given records, without warnings. Without `when`, it makes no predictions. */
export const diagnoseAmong = (
  world: ReadWorld,
  { clusters, vms, luns, applications = [] }: Among,
  when = unplayed,
): Diagnosis => ({
  clusters: clusters.map((id) => withStart(world, diagnoseCluster(world, id), when)),
  machines: blockedAmong(world, sortedIds(vms), when).map((it) =>
    world.nextId.replica ? withReplicas(world, it) : it,
  ),
  stalled: stalledOn(world, sortedIds(luns)),
  ...(applications.length > 0 && { applications: blockedApplications(world, applications, when) }),
  warnings: [],
});

export const unavailableIn = (world: ReadWorld): VmId[] =>
  readAll(world.vms).flatMap((vm) => (isServing(vm) ? [] : [vm.id]));

/** Diagnoses with predictions. A first pass collects the questions, so that one look-ahead answers them all. */
const withPredictions = (world: ReadWorld, among: Among): Diagnosis => {
  const questions: LookAheadQuestion[] = [];
  const plain = diagnoseAmong(world, among, (question) => void questions.push(question));
  if (questions.length === 0) return plain;
  // The cast is safe: the look-ahead only reads the original.
  const times = lookAhead(world as World, questions);
  return times.size === 0 ? plain : diagnoseAmong(world, among, ({ name }) => times.get(name));
};

const diagnoseAll = (world: ReadWorld, suspects: Suspects, clusters: readonly ClusterId[]): Diagnosis => ({
  ...withPredictions(world, {
    ...suspects,
    clusters,
    vms: [...suspects.vms].filter((id) => !isServing(world.vms[id])),
    applications: applicationsDown(world),
  }),
  warnings: warningsAmong(world, suspects, clusters),
  ...(attackIn(world) && isDirectoryLost(world) && { isDirectoryLost: true }),
});

export const diagnose = untilNextTurn((world) =>
  diagnoseAll(world, suspectsIn(world), clustersWithProblems(world)),
);

/**
 * Omits machines whose work is merely in progress and has enough memory. Windows see that in the records, and thousands
 * may be migrating. The planned move of an application is omitted likewise.
 */
export const forFrames = (diagnosis: Diagnosis): Diagnosis => ({
  ...diagnosis,
  machines: diagnosis.machines.filter(({ blocker, isCrowded }) => isCrowded ?? blocker.kind !== 'underWay'),
  ...(diagnosis.applications && {
    applications: diagnosis.applications.filter(
      ({ planned, blocker }) => !planned || blocker.kind !== 'starting',
    ),
  }),
});

/** `changed` holds all records changed since the last call; null means that any may have changed. */
export type Diagnoser = (world: ReadWorld, changed: Changed | null) => Diagnosis;

/**
 * Returns a function that diagnoses each frame, and returns the same object while the result is unchanged. It is
 * incremental, so it never revisits a record that stays healthy.
 */
export const createDiagnoser = (): Diagnoser => {
  let known: Suspects | null = null;
  let last = HEALTHY;
  let seenNextEventId = 0;
  let seenAt = 0;
  return (world, changed) => {
    // A repair may only remove its fault, which emits an event but changes no record.
    const hasNewEvents = world.nextFact !== seenNextEventId;
    seenNextEventId = world.nextFact;
    const since = seenAt;
    seenAt = world.now;
    const isNew = changed === null || known === null;
    if (changed === null || known === null) known = suspectsIn(world);
    else updateSuspects(known, world, changed);
    const clusters = clustersWithProblems(world);
    const hasSites = allOf(world.siteLinks).length > 0;
    if (clusters.length + applicationsDown(world).length === 0 && hasNone(known) && !hasSites)
      return (last = HEALTHY);
    const isUnchanged = !isNew && !hasNewEvents && Object.values(changed).every(({ length }) => length === 0);
    // The passage of time alone can end the quarantine of a stopped cluster's node, make an external server reachable,
    // or replace recovery points.
    const hasAged =
      last.clusters.some(({ stop }) => stop !== null) ||
      last.machines.some(
        ({ blocker }) => blocker.kind === 'encrypted' || ('step' in blocker && blocker.step === 'assessment'),
      ) ||
      allOf(world.servers).some(({ reachableAt }) => since < reachableAt && reachableAt <= world.now);
    if (isUnchanged && !hasAged) return last;
    const next = forFrames(diagnoseAll(world, known, clusters));
    return (last = [last, HEALTHY].find((it) => same(it, next)) ?? next);
  };
};
