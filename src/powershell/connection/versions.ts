/** Checks and messages for the capabilities that a version of Windows Server lacks. */
import { DEFAULT_OS, hostOs, OS_NAMES, type ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import {
  can,
  newestVersionOf,
  versionWith,
  type Capability,
} from '../../simulation/domain/versions/versions.ts';
import { NotSimulated } from '../language/errors.ts';
import type { Connection } from './connection.ts';

/** These came with Windows Server 2012, which is not among the simulated versions. */
const OF_2012: ReadonlySet<Capability> = new Set([
  'clusterAwareUpdating',
  'drain',
  'dynamicQuorum',
  'liveStorageMigration',
  'migrationQueue',
  'nodeWeights',
  'priorities',
]);

type Versioned = { name: string; os?: ClusterOs | null };

const requirement = (what: string, capability: Capability): string => {
  const subject = OF_2012.has(capability)
    ? `${what} came with Windows Server 2012. In Failover Lab, it`
    : what;
  return `${subject} needs ${OS_NAMES[versionWith(capability)]} or later.`;
};

/**
 * Returns a message if a cluster or host lacks a capability, otherwise null. `what` is the cmdlet, parameter or
 * property as typed.
 */
export const missingCapabilityText = (
  what: string,
  capability: Capability,
  { name, os }: Versioned,
): string | null =>
  can(os, capability) ? null : `${requirement(what, capability)} ${name} runs ${OS_NAMES[os ?? DEFAULT_OS]}.`;

/** Like `missingCapabilityText`, for a whole datacenter. Null if any host has the capability, because the command may mean that host. */
export const lackOfAll = async (
  c: Connection,
  what: string,
  capability: Capability,
): Promise<string | null> => {
  const [hosts, clusters] = [await c.list('hosts'), await c.table('clusters')];
  const os = newestVersionOf(
    hosts.map((host) => ({ os: hostOs(host, host.cluster && clusters.get(host.cluster)) })),
  );
  if (can(os, capability)) return null;
  if (clusters.size === 1) return missingCapabilityText(what, capability, [...clusters.values()][0]);
  return `${requirement(what, capability)} No host runs a version later than ${OS_NAMES[os]}.`;
};

const refuse = (lack: string | null, next: string | undefined): void => {
  if (lack !== null) throw new NotSimulated(next ? `${lack} ${next}` : lack);
};

/** Throws unless a cluster or host has a capability. `next` says what works instead. */
export const needs = (what: string, capability: Capability, owner: Versioned, next?: string): void =>
  refuse(missingCapabilityText(what, capability, owner), next);

/** Throws unless some host has a capability. For a cmdlet's `requires`, which does not know its objects yet. */
export const needsAnywhere = async (
  c: Connection,
  what: string,
  capability: Capability,
  next?: string,
): Promise<void> => refuse(await lackOfAll(c, what, capability), next);
