/** The same datacenter on another version of Windows Server, as the top bar offers it. */
import { DEFAULT_OS, OS_KEYS, OS_NAMES, OS_YEARS, type ClusterOs } from './cluster-os.ts';
import type { Fault } from '../faults.ts';
import type { Scenario } from '../scenario.ts';

/** What the clusters and the other Hyper-V hosts of a datacenter run. */
export type DatacenterVersion = ClusterOs | 'mixed';

/** Every datacenter is offered on the oldest and on the newest version. */
export const OFFERED: readonly ClusterOs[] = [OS_KEYS[0], OS_KEYS.at(-1)!];

export const VERSION_ORDER: readonly DatacenterVersion[] = [
  ...OS_KEYS.slice(0, -1),
  'mixed',
  OS_KEYS.at(-1)!,
];

export const shortVersionName = (version: DatacenterVersion): string =>
  version === 'mixed' ? 'Mixed' : OS_YEARS[version];

export const fullName = (version: DatacenterVersion): string =>
  version === 'mixed' ? 'several versions of Windows Server' : OS_NAMES[version];

type Runs = { readonly os?: ClusterOs | null };

/**
 * Returns the common version of the clusters and the stand-alone Hyper-V hosts, or `mixed`; null if there are none, as
 * with ESX hosts only.
 */
export const sharedVersion = (all: readonly Runs[]): DatacenterVersion | null => {
  const [first = null, ...others] = new Set(all.map(({ os }) => os ?? DEFAULT_OS));
  return others.length > 0 ? 'mixed' : first;
};

export const versionAtStart = ({ clusters, hosts }: Scenario): DatacenterVersion | null => {
  const nodes = new Set(clusters.flatMap((cluster) => cluster.nodes));
  return sharedVersion([...clusters, ...hosts.filter(({ name, esx }) => !esx && !nodes.has(name))]);
};

/** `reason`: why the version cannot be opened. `isKept`: it was open before and is saved, so it resumes from there. */
export type VersionOffer = { version: DatacenterVersion; reason?: string; isKept?: boolean };

export type VersionRequest = {
  version: DatacenterVersion;
  /** Restarts from the beginning, even if that version was open before, and plays this failure. */
  fault?: Fault;
};

export type VersionOpened =
  | {
      ok: true;
      /** How many of the user's actions in the previous datacenter the new one has not repeated. */
      actionsLeft: number;
      /** Which of the entered cost figures stayed behind, as a sentence. */
      figures?: string;
      /** Why the failure could not be played. */
      refused?: string;
    }
  /** `isNotKept`: the browser could not store the open datacenter. */
  | { ok: false; message: string; isNotKept?: true };

export type OtherVersions = {
  offers: () => Promise<VersionOffer[]>;
  /** With `keep`, stores the open datacenter first. If the answer is not ok, nothing has changed. */
  open: (request: VersionRequest, keep: boolean) => Promise<VersionOpened>;
};
