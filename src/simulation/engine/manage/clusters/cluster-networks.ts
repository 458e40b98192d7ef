/** The actions that change heartbeat settings and the roles of cluster networks. */
import { checkClusterResiliency, resiliencyChanges, setClusterResiliency } from './resiliency.ts';
import {
  HEARTBEAT_FIELDS,
  HEARTBEAT_SETTINGS,
  heartbeatSettingsOf,
  NETWORK_ROLES,
  type HeartbeatSettings,
} from '../../../domain/clusters/cluster-networks.ts';
import { OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import type { CauseId, ClusterId, NetworkId } from '../../../domain/ids.ts';
import type { NetworkRole } from '../../../domain/records/hardware.ts';
import { can, VERSIONS, versionWith } from '../../../domain/versions/versions.ts';
import { clientNetwork } from '../../cluster/resources/address.ts';
import { clustersOn } from '../../cluster/membership/connectivity.ts';
import { writeDatabase } from '../../cluster/quorum/database.ts';
import { redrawJitters } from '../../cluster/membership/jitter.ts';
import { recountNetworkProblems } from '../../cluster/membership/network-problems.ts';
import { hasConnectivity, hasRoute, isUnwired } from '../../cluster/membership/routes.ts';
import { isPlugged } from '../../hardware/network.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { completeStep } from '../../vmm/job.ts';
import { checkClusterIsUp, checkDecided } from '../../checks/cluster-checks.ts';
import {
  accept,
  checkInOrder,
  refuse,
  checkKnownCluster,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

/** The cluster database must be writable, and no heartbeat may be overdue under the old settings. */
const checkSettled = (world: ReadWorld, id: ClusterId, field: string): CheckResult =>
  checkClusterIsUp(world, id, field) ?? checkDecided(world, id, field);

const checkSuitsVersion = (
  { name: cluster, os }: ReadWorld['clusters'][string],
  field: keyof HeartbeatSettings,
  value: number | undefined,
): CheckResult => {
  const { label: what, property, min, max: widest, needs } = HEARTBEAT_SETTINGS[field];
  if (value === undefined) return null;
  if (needs && !can(os, needs))
    return refuse('needs-later-version', field, {
      what: property,
      version: OS_NAMES[versionWith(needs)],
      cluster,
      os: OS_NAMES[os],
    });
  const max = property.endsWith('Threshold') ? VERSIONS[os].maxThreshold : widest;
  return Number.isInteger(value) && value >= min && value <= max
    ? null
    : refuse('amount-out-of-range', field, { what, value, least: min, most: max });
};

const setHeartbeat = (ctx: Ctx, id: ClusterId, to: HeartbeatSettings, cause: CauseId): void => {
  const cluster = ctx.edit('clusters', id);
  cluster.heartbeat = { delayMs: to.delayMs, threshold: to.threshold };
  cluster.crossSubnet = { delayMs: to.crossSubnetDelayMs, threshold: to.crossSubnetThreshold };
  if (to.crossSiteDelayMs !== undefined && to.crossSiteThreshold !== undefined)
    cluster.crossSite = { delayMs: to.crossSiteDelayMs, threshold: to.crossSiteThreshold };
  if (to.routeHistoryLength !== undefined) cluster.routeHistoryLength = to.routeHistoryLength;
  writeDatabase(ctx, id, cause);
  recountNetworkProblems(ctx, id, cause);
  for (const node of cluster.nodes) redrawJitters(ctx, ctx.world.nodes[node].host, cause);
};

export const configureHeartbeat: CommandRule<'configureHeartbeat'> = (ctx, { cluster, ...changes }) => {
  const { world } = ctx;
  const refusal =
    checkKnownCluster(world, cluster) ??
    checkInOrder(
      ...HEARTBEAT_FIELDS.map(
        (field) => () => checkSuitsVersion(world.clusters[cluster], field, changes[field]),
      ),
    ) ??
    checkClusterResiliency(world, cluster, changes) ??
    checkSettled(world, cluster, 'cluster');
  if (refusal) return refusal;
  const settings = heartbeatSettingsOf(world.clusters[cluster]);
  const changed = HEARTBEAT_FIELDS.filter((field) => (changes[field] ?? settings[field]) !== settings[field]);
  const waiting = resiliencyChanges(world, cluster, changes);
  if (changed.length + waiting.length === 0)
    return refuse('same-heartbeat', 'cluster', {
      cluster: world.clusters[cluster].name,
    });
  for (const field of changed) settings[field] = changes[field]!;
  const { cause, job } = accept(ctx, 'configureHeartbeat', { cluster });
  const descriptions = changed.map(
    (field) => `${HEARTBEAT_SETTINGS[field].property} ${settings[field]}${field.endsWith('Ms') ? ' ms' : ''}`,
  );
  const eventId = ctx.emit(
    'heartbeatConfigured',
    { cluster },
    { data: { changes: [...descriptions, ...waiting].join(', ') }, cause },
  );
  setHeartbeat(ctx, cluster, settings, eventId);
  setClusterResiliency(ctx, cluster, changes, eventId);
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job } };
};

const checkSuitsNetwork = (world: ReadWorld, id: NetworkId, role: NetworkRole): CheckResult => {
  if (!Object.hasOwn(world.networks, id)) return refuse('unknown-network', 'network', { id });
  const { name: network, purpose, role: present } = world.networks[id];
  if (role === present) return refuse('same-network-role', 'role', { network, role: NETWORK_ROLES[role] });
  return purpose === 'guest' && role !== 0 ? refuse('network-for-guests', 'network', { network }) : null;
};

/** Windows refuses to disable a cluster's last working network, even if it has others that are down. */
const checkKeepsRoutes = (world: ReadWorld, id: ClusterId, network: NetworkId): CheckResult => {
  const { name } = world.networks[network];
  const without: ReadWorld = {
    ...world,
    networks: { ...world.networks, [network]: { ...world.networks[network], role: 0 } },
  };
  const nodes = world.clusters[id].nodes
    .map((node) => world.nodes[node])
    .filter(({ host }) => !isUnwired(world, host) && isPlugged(world, host, network));
  const last = (host: string, other: string) =>
    refuse('last-cluster-network', 'role', { network: name, host, other });
  for (const [i, a] of nodes.entries()) {
    const apart = nodes.slice(i + 1).find((b) => !hasRoute(without, a.host, b.host));
    if (apart) return last(a.name, apart.name);
    if (!hasConnectivity(without, a.id)) return last(a.name, 'other nodes');
  }
  return null;
};

const checkSuitsCluster = (
  world: ReadWorld,
  id: ClusterId,
  network: NetworkId,
  role: NetworkRole,
): CheckResult =>
  checkSettled(world, id, 'network') ??
  (clientNetwork(world, id) === network
    ? refuse('network-has-address', 'role', {
        cluster: world.clusters[id].name,
        network: world.networks[network].name,
      })
    : null) ??
  (role === 0 ? checkKeepsRoutes(world, id, network) : null);

const setRole = (ctx: Ctx, network: NetworkId, role: NetworkRole, cause: CauseId): void => {
  ctx.edit('networks', network).role = role;
  for (const id of clustersOn(ctx.world, { network })) {
    const cluster = ctx.edit('clusters', id);
    // The IP address is on the first network for clients, and stays there when another one gets that role.
    if (role === 3) cluster.networks = [...cluster.networks.filter((other) => other !== network), network];
    if (role === 0) cluster.networkTroubles = cluster.networkTroubles.filter((it) => it.network !== network);
    writeDatabase(ctx, id, cause);
  }
};

export const changeNetworkRole: CommandRule<'changeNetworkRole'> = (ctx, { network, role }) => {
  const { world } = ctx;
  const refusal =
    checkSuitsNetwork(world, network, role) ??
    checkInOrder(
      ...clustersOn(world, { network }).map((id) => () => checkSuitsCluster(world, id, network, role)),
    );
  if (refusal) return refusal;
  const { cause, job } = accept(ctx, 'changeNetworkRole', { subject: world.networks[network].name });
  const eventId = ctx.emit('networkRoleChanged', { network }, { data: { role: NETWORK_ROLES[role] }, cause });
  setRole(ctx, network, role, eventId);
  completeStep(ctx, job, eventId);
  return { ok: true, value: { job } };
};
