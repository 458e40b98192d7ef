/** Liveness checks: what must hold again some time after every fault is healed. */
import { MINUTE } from '../../domain/units.ts';
import { policiesOf } from '../../domain/clusters/policies.ts';
import type { World } from '../kernel/world.ts';
import { isLockedOut, stillDown, type History } from './oracle.ts';
import type { Watched } from './watched.ts';

/** Lists the clusters that are down, which makes all other checks pointless. */
const down = (world: World): string[] =>
  Object.values(world.clusters).flatMap(({ component, name }) =>
    component === null ? [`L-08 ${name} is still down`] : [],
  );

const cluster = (world: World, it: World['clusters'][string]): string[] => {
  const wrong: string[] = [];
  if (world.components[it.component!]!.phase.kind !== 'stable')
    wrong.push(`L-04 ${it.name} is still regrouping`);
  if (it.witness !== null && world.resources[it.witness]!.state !== 'Online')
    wrong.push(`L-09 the witness of ${it.name} is ${world.resources[it.witness]!.state}`);
  return wrong;
};

const group = (world: World, it: World['groups'][string]): string[] => {
  const wrong: string[] = [];
  const resources = it.resources.map((id) => world.resources[id]!);
  // A retry may have just begun, so pending counts only after its timeout.
  const isLate = (it: (typeof resources)[number]) =>
    it.state.endsWith('Pending') && world.now - it.since > policiesOf(it).pendingTimeoutMs;
  if (resources.some(isLate)) wrong.push(`L-03 ${it.name} is still pending`);
  const failed = resources.filter(({ state }) => state === 'Failed');
  const retryAt = it.retryAt ?? world.clusters[it.cluster]!.witnessFailure?.retryAt ?? null;
  const mayBeTried = failed.filter((resource) => {
    const { restartAction, retryPeriodMs } = policiesOf(resource);
    const waits = resource.retryAt !== null || resource.timer !== null;
    return restartAction !== 0 && retryPeriodMs !== null && !waits;
  });
  if (mayBeTried.length > 0 && retryAt === null)
    wrong.push(`L-06 ${it.name} is Failed and nobody tries it again`);
  return wrong;
};

/** Whether the job has a migration in progress, which is reported instead of the job. */
const isMoving = (world: World, job: string): boolean =>
  Object.values(world.migrations).some((it) => it.job === job && it.endedAt === null);

/** Checks that all nodes have joined and every job and migration has ended. */
const settled = (world: World): string[] => [
  ...Object.values(world.clusters).flatMap((it) => cluster(world, it)),
  ...Object.values(world.nodes)
    .filter((node) => node.phase.kind !== 'active' && !isLockedOut(world, node))
    .map(({ name, phase }) => `L-02 ${name} is still ${phase.kind}`),
  ...Object.values(world.groups).flatMap((it) => group(world, it)),
  ...Object.values(world.jobs)
    .filter(({ id, state }) => state === 'running' && !isMoving(world, id))
    .map(({ id, kind }) => `L-03 ${id} (${kind}) has not ended`),
  ...Object.values(world.migrations)
    // Load balancing can start a live migration without a job at any time.
    .filter(
      ({ endedAt, live, job, startedAt }) =>
        endedAt === null && !(live && job === null && world.now - startedAt < 10 * MINUTE),
    )
    .map(({ id }) => `L-10 ${id} has not ended`),
];

const missing = (world: World, history: History, excuse: (because: string) => void): string[] => {
  const first = down(world);
  return first.length > 0 ? first : [...settled(world), ...stillDown(world, history, excuse)];
};

/** Returns the liveness violations of a run; empty if it has recovered. */
export const notRecovered = ({ engine: { world }, history, excuse }: Watched): string[] =>
  missing(world, history, excuse);

const NOTHING_ASKED: History = { stopped: new Set(), waiting: new Set(), past: () => new Set() };

/** Returns the liveness violations of a world in which no user stopped anything. */
export const recovered = (world: World): string[] => missing(world, NOTHING_ASKED, () => undefined);
