/** The effects of active faults on nodes and networks, for the list of problems. */
import { capitalized } from '../../../simulation/domain/diagnosis/wording.ts';
import { trunkSides, type NetworkFaults } from '../../../simulation/domain/faults/network-faults.ts';
import type { NodeFaults } from '../../../simulation/domain/faults/node-faults.ts';
import type { HostId, NetworkId } from '../../../simulation/domain/ids.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { networkPhrase } from '../../../simulation/domain/clusters/network-phrase.ts';
import type { ProblemContext, FaultEffect, FaultEffects } from './problem.ts';
import { NO_POWER, withDetail } from '../../../simulation/domain/diagnosis/predicate.ts';
import { spareNetworkOf } from '../picture/links.ts';

export const nodeEffects: FaultEffects<NodeFaults> = {
  nodePowerLoss: () => ({ severity: 'serious', ...NO_POWER }),
  sitePowerLoss: (_, { tables }) => ({
    severity: 'serious',
    on: [...tables.hosts.keys()][0],
    name: 'The datacenter',
    ...NO_POWER,
  }),
};

/**
 * Describes a failed adapter. Guest ports carry user traffic, storage ports carry disk I/O, and the others carry
 * traffic between hosts.
 */
const adapterText = ({ tables, nameOf }: ProblemContext, host: HostId, network: NetworkId): FaultEffect => {
  const name = networkPhrase(nameOf(network));
  const { nics = [], vms = [], power } = tables.hosts.get(host) ?? {};
  const ports = nics.filter((nic) => nic.network === network);
  const isInUse = power?.kind === 'on' && !tables.networks.get(network)?.down;
  if (ports.some(({ link }) => link === 'up'))
    return {
      severity: 'warning',
      text: `has lost an adapter on ${name}${isInUse ? ', but another one still works' : ''}`,
    };
  return vms.length > 0 &&
    !spareNetworkOf({ nics }, network) &&
    ports.some(({ purpose }) => purpose === 'guest')
    ? {
        severity: 'serious',
        ...withDetail(`has no link to ${name}`, 'users cannot reach its virtual machines'),
      }
    : { severity: 'warning', text: `has no link to ${name}` };
};

const cutOff = (hosts: readonly HostId[], { nameOf, tables }: ProblemContext): FaultEffect => ({
  severity: 'serious',
  name: listed(hosts.map(nameOf)),
  text: `${hosts.length === 1 ? 'is' : 'are'} cut off from the other ${hosts.some((id) => tables.hosts.get(id)?.esx) ? 'hosts' : 'nodes'}`,
});

export const networkEffects: FaultEffects<NetworkFaults> = {
  nicFailure: ({ host, network }, context) => adapterText(context, host, network),
  networkDown: ({ network }, { tables, nameOf }) => {
    const purpose = tables.networks.get(network)?.purpose;
    const name = capitalized(networkPhrase(nameOf(network)));
    const spares = [...tables.hosts.values()]
      .filter(({ nics }) => nics.some((nic) => nic.network === network))
      .map((host) => spareNetworkOf(host, network));
    if (spares[0] && spares.every((it) => it === spares[0]))
      return { severity: 'warning', name, text: `is down, and ${nameOf(spares[0])} carries its traffic` };
    if (purpose === 'guest')
      return {
        severity: 'serious',
        name,
        ...withDetail('is down', 'users cannot reach virtual machines through it'),
      };
    if (purpose === 'storage')
      return {
        severity: 'serious',
        name,
        ...withDetail('is down', 'the storage paths over this network are lost'),
      };
    return { severity: 'warning', name, ...withDetail('is down', 'no host has a link to it') };
  },
  partition: ({ host }, context) => cutOff([host], context),
  split: ({ hosts }, context) => cutOff(hosts, context),
  trunkLoss: ({ host }, context) => {
    const { nodes, clusters } = context.tables;
    const node = context.tables.hosts.get(host)?.node ?? null;
    const ofCluster = [...clusters.values()].find((cluster) => node !== null && cluster.nodes.includes(node));
    const behind =
      ofCluster && trunkSides(ofCluster.nodes, node!)[1].flatMap((id) => nodes.get(id)?.host ?? []);
    return cutOff(behind ?? [host], context);
  },
  pairLoss: ({ other }, { nameOf }) => ({
    severity: 'serious',
    text: `and ${nameOf(other)} cannot reach each other`,
  }),
  routeLoss: ({ other, network }, { nameOf }) => ({
    severity: 'warning',
    text: `and ${nameOf(other)} cannot reach each other on ${networkPhrase(nameOf(network))}`,
  }),
  heartbeatJitter: ({ network, percent }, { nameOf }) => ({
    severity: 'warning',
    text: `is losing ${percent} % of its heartbeats on ${networkPhrase(nameOf(network))}`,
  }),
};
