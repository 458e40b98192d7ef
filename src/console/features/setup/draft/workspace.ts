/** The scenario that the tables read, or the copy of it that one edit changes. */
import type { ScenarioReplica } from '../../../../simulation/domain/replica/replica.ts';
import type {
  Scenario,
  ScenarioCluster,
  ScenarioHost,
  ScenarioLun,
  ScenarioVm,
} from '../../../../simulation/domain/scenario.ts';
import type { Assumable } from '../../../../simulation/domain/setup/assumed.ts';

/** A file stores the schedule with each replica. Until a machine is ticked, it is kept here, and is not saved. */
export type ReplicaPlan = Pick<ScenarioReplica, 'to' | 'frequencySeconds' | 'recoveryPoints'>;

export type EditedScenario = Scenario & { replicaPlans?: ReplicaPlan[] };

/** A cluster, or a host that is in none. It owns volumes, and sends or receives replicas. */
export type Owner = ScenarioCluster | ScenarioHost;

export class Workspace {
  scenario: EditedScenario;
  /** The virtual machines that need a host, each with the cluster or host that should get it, if that is known. */
  readonly unplaced = new Map<ScenarioVm, Owner | undefined>();
  /** The virtual machines that became domain controllers, or ceased to be. */
  readonly changedRoles = new Set<ScenarioVm>();
  /** The kind of volume that the user chose for the machines of a cluster. */
  readonly volumeKinds = new Map<Owner, NonNullable<ScenarioLun['kind']>>();
  /** Steps that need every machine to have its host and volume. */
  readonly afterwards: (() => void)[] = [];
  readonly #cache = new Map<unknown, unknown>();

  constructor(scenario: EditedScenario) {
    this.scenario = scenario;
  }

  /** Derives something once, so that thousands of rows do not each search the lists. */
  cached<T>(derive: (workspace: Workspace) => T): T {
    if (!this.#cache.has(derive)) this.#cache.set(derive, derive(this));
    return this.#cache.get(derive) as T;
  }

  /** Call this after a change of hosts, clusters or names. */
  invalidate(): void {
    this.#cache.clear();
  }

  ownerOf(host: string): Owner | undefined {
    return this.cached(ownersByHost).get(host);
  }
}

const ownersByHost = ({ scenario: { hosts, clusters } }: Workspace) =>
  new Map<string, Owner>([
    ...hosts.map((host) => [host.name, host] as const),
    ...clusters.flatMap((cluster) => cluster.nodes.map((node) => [node, cluster] as const)),
  ]);

const hostsByName = ({ scenario }: Workspace) => new Map(scenario.hosts.map((it) => [it.name, it]));

export const isCluster = (owner: Owner | undefined): owner is ScenarioCluster =>
  owner !== undefined && 'nodes' in owner;

export const hostsOf = (workspace: Workspace, owner: Owner): ScenarioHost[] =>
  isCluster(owner) ? owner.nodes.flatMap((node) => workspace.cached(hostsByName).get(node) ?? []) : [owner];

export const isStretched = (workspace: Workspace, owner: Owner): boolean =>
  new Set(hostsOf(workspace, owner).map(({ site }) => site)).size > 1;

export const ownersIn = (workspace: Workspace): Owner[] => [
  ...workspace.scenario.clusters,
  ...workspace.scenario.hosts.filter((host) => workspace.ownerOf(host.name) === host),
];

/** The cluster or single host with the most virtual machines, which also gets the new ones. */
export const mainOwner = (workspace: Workspace): Owner => {
  const counts = Map.groupBy(workspace.scenario.vms, ({ on }) => workspace.ownerOf(on));
  const countOf = (owner: Owner) => counts.get(owner)?.length ?? 0;
  return ownersIn(workspace).reduce((best, other) => (countOf(other) > countOf(best) ? other : best));
};

/** Marks a value as the user's. A row with one such value is no longer our proposal. */
export const confirm = (row: Assumable, field: string): void => {
  const rest = row.assumed?.filter((it) => it !== field && it !== 'name') ?? [];
  if (rest.length > 0) row.assumed = rest;
  else delete row.assumed;
};

export const removeFrom = <T>(list: T[], rows: readonly T[]): void => {
  const gone = new Set(rows);
  const kept = list.filter((row) => !gone.has(row));
  list.length = 0;
  for (const row of kept) list.push(row);
};
