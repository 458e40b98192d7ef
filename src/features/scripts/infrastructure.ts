/**
 * Scripts that set up hosts, host groups and clusters. VMM 2008 only manages a cluster that exists, so clusters are
 * configured with the tools of Windows.
 */
import type { CommandName } from '../../client/order.tsx';
import { HEARTBEAT_FIELDS, HEARTBEAT_SETTINGS } from '../../domain/cluster-networks.ts';
import { inCluster } from './in-cluster.ts';
import { atPrompt, inPowerShell as quoted } from './quoting.ts';
import { nameIn, type Writer } from './script.ts';

const configureHeartbeat: Writer<'configureHeartbeat'> = (around, args) => {
  const changes = HEARTBEAT_FIELDS.flatMap((field) =>
    args[field] === undefined ? [] : [{ property: HEARTBEAT_SETTINGS[field].property, value: args[field] }],
  );
  const cluster = quoted(nameIn(around.tables.clusters, args.cluster));
  return inCluster(around, args.cluster, {
    exe: changes.map(({ property, value }) => `/prop ${property}=${value}`),
    cmdlets: () =>
      changes.map(({ property, value }) => `(Get-Cluster -Name ${cluster}).${property} = ${value}`),
  });
};

const changeNetworkRole: Writer<'changeNetworkRole'> = (around, { network, role }) => {
  const name = nameIn(around.tables.networks, network);
  const clusters = [...around.tables.clusters.values()].filter(({ networks }) => networks.includes(network));
  if (clusters.length === 0)
    return { none: `No cluster has a node on ${name}, and only a cluster stores the role of a network.` };
  return clusters.flatMap(({ id }) =>
    inCluster(around, id, {
      exe: [`network ${atPrompt(name)} /prop Role=${role}`],
      cmdlets: (at) => [`(Get-ClusterNetwork -Name ${quoted(name)} ${at}).Role = ${role}`],
    }),
  );
};

export const INFRASTRUCTURE_SCRIPTS = {
  configureHeartbeat,
  changeNetworkRole,
} satisfies { [N in CommandName]?: Writer<N> };
