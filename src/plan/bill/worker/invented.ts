/** Tells what an import has read from what it invented. What was invented is not owned. */

import { isObsolete } from '../../../simulation/domain/hosts/processors.ts';
import type { Assumption, AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { versionIn } from '../../../simulation/engine/business/figures/figures.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { type Findings, appliesToCluster } from '../../../simulation/domain/import/findings.ts';

type Imported = Findings | undefined;

/** Returns the assumptions that the user has not answered. */
const inventedAs = (imported: Imported, ...topics: AssumptionTopic[]): Assumption[] =>
  imported?.assumptions.filter(({ topic, answered }) => !answered && topics.includes(topic)) ?? [];

export const assumes = (imported: Imported, ...topics: AssumptionTopic[]): boolean =>
  inventedAs(imported, ...topics).length > 0;

/** Whether the size of no host in a cluster was read. Null stands for the single hosts. */
export const isUnsized = (imported: Imported, cluster: string | null): boolean =>
  inventedAs(imported, 'hosts', 'host-size').some(
    (it) => appliesToCluster(it, cluster) && (it.topic === 'hosts' || !(it.hosts ?? it.count)),
  );

/** Whether no hardware counts as owned, because the import proposed hosts, or read the size of none. */
export const isProposed = (imported: Imported): boolean => {
  const clusters =
    imported?.evidence.flatMap(({ topic, cluster }) => (topic === 'checked' ? cluster! : [])) ?? [];
  return (
    assumes(imported, 'hosts') ||
    (clusters.length > 0 ? clusters : [null]).every((it) => isUnsized(imported, it))
  );
};

/** A version of 2008 is planned for its own time, with the hardware of that time. */
const obsoleteIn = (world: World, imported: Imported) =>
  imported && can(versionIn(world), 'laterHardware')
    ? Object.values(world.hosts).filter(({ cpu }) => isObsolete(cpu))
    : [];

/** Returns the hosts that no suggestion may keep: they are marked as too old, their size is invented, or their processors have no support. */
export const writtenOffIn = (world: World, imported: Imported): Set<string> => {
  const all = imported ? Object.values(world.hosts) : [];
  const unsized = inventedAs(imported, 'host-size', 'unlisted-hosts', 'single-host-size').flatMap((it) => {
    const own = all.filter(({ cluster }) => appliesToCluster(it, cluster && world.clusters[cluster].name));
    // Hosts of the same size cost the same, so it does not matter which of them are taken.
    const some = it.count ? own.filter(({ ramMB }) => ramMB === it.hasMB).slice(-it.count) : own;
    return it.hosts ?? some.map(({ name }) => name);
  });
  const marked = Object.values(world.hosts).filter(
    ({ name }) => isProposed(imported) || world.proposal?.oldHosts?.includes(name),
  );
  return new Set([
    ...unsized,
    ...marked.map(({ name }) => name),
    ...obsoleteIn(world, imported).map(({ name }) => name),
  ]);
};
