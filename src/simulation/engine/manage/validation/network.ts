/** The category Network: adapters, addresses and communication between the nodes. */
import { addressObstacle } from '../../cluster/resources/address.ts';
import { addressWorks, seenByWindows } from '../../../domain/hosts/adapters.ts';
import { can } from '../../../domain/versions/versions.ts';
import { isUnwired, networkBetween } from '../../cluster/membership/routes.ts';
import { carries, guestSubnetsOn, hasLink, isPlugged } from '../../hardware/network.ts';
import { haveCommonSubnet } from '../../checks/live-checks.ts';
import { listingTest } from './inventory.ts';
import {
  bundled,
  failed,
  listedNames,
  notApplicable,
  pairsOf,
  checkResult,
  verb,
  warning,
  type Host,
  type ValidationCheck,
  type ValidationChecks,
  type ValidationContext,
} from './context.ts';

type Network = ValidationContext['world']['networks'][string];

/** Leaves out hosts for which the datacenter file defines no network adapters. */
export const wired =
  (check: ValidationCheck): ValidationCheck =>
  (context) => {
    const hosts = context.hosts.filter(({ id }) => !isUnwired(context.world, id));
    return hosts.length === 0
      ? notApplicable('The datacenter file does not define network adapters for these nodes.')
      : check({ ...context, hosts });
  };

/** Networks on which the hosts have IP addresses. Ports for virtual machines have none. */
const networksOf = ({ world, hosts }: ValidationContext): Network[] =>
  Object.values(world.networks).filter(
    ({ id, purpose }) => purpose !== 'guest' && hosts.some((host) => isPlugged(world, host.id, id)),
  );
const ofCluster = (context: ValidationContext): Network[] =>
  networksOf(context).filter(({ role }) => role !== 0);

const ipConfiguration: ValidationCheck = (context) => {
  const { world, cluster, hosts } = context;
  const taken = cluster.nodes.some(
    (node) => addressObstacle(world, cluster.id, node)?.fact === 'addressTaken',
  );
  const alone = hosts.filter(
    ({ nics }) => nics.filter(({ network, purpose }) => network !== null && purpose !== 'guest').length === 1,
  );
  const doubled = ofCluster(context).flatMap((network) => {
    const twice = hosts.filter(({ id }) => {
      const ports = seenByWindows(world.hosts[id].nics).filter((nic) => nic.network === network.id);
      const subnets = ports.map(({ subnet }) => subnet ?? network.subnet);
      return new Set(subnets).size < subnets.length;
    });
    return twice.length === 0
      ? []
      : warning(
          [...twice, network],
          `${listedNames(twice)} ${verb(twice, 'has', 'have')} more than one adapter on the same subnet of ${network.name}. The cluster uses only one of them.`,
          'Team the adapters, or move one of them to another subnet.',
        );
  });
  return checkResult('All IP addresses are unique, and each node has several adapters.', [
    ...(taken
      ? [
          failed(
            [cluster],
            `Another computer uses the IP address of ${cluster.name}.`,
            'Change the IP address of that computer, then bring the Cluster Group online.',
          ),
        ]
      : []),
    ...(alone.length > 0
      ? [
          warning(
            alone,
            `${listedNames(alone)} ${verb(alone, 'has', 'have')} only one network adapter, which is a single point of failure.`,
            'Add an adapter on a second network that the cluster can use.',
          ),
        ]
      : []),
    ...(can(cluster.os, 'multiAdapterNetworks') ? [] : doubled),
  ]);
};

const clusterNetworks: ValidationCheck = (context) => {
  const { world, hosts } = context;
  const findings = ofCluster(context).flatMap((network) => {
    const without = hosts.filter(({ id }) => !isPlugged(world, id, network.id));
    return [
      ...(without.length > 0
        ? [
            warning(
              [...without, network],
              `${listedNames(without)} ${verb(without, 'has', 'have')} no adapter on ${network.name}, which the cluster uses.`,
              `Connect ${listedNames(without)} to ${network.name}, or do not allow the cluster to use this network.`,
            ),
          ]
        : []),
      ...(network.purpose === 'storage'
        ? [
            warning(
              [network],
              `The cluster uses ${network.name}, which is a storage network. Storage traffic can delay heartbeats.`,
              'Do not allow the cluster to use this network.',
            ),
          ]
        : []),
    ];
  });
  return checkResult(
    'Each node is connected to every network that the cluster uses, and storage traffic has separate networks.',
    findings,
  );
};

const linksOn = ({ world, hosts }: ValidationContext, network: Network) => {
  const plugged = hosts.filter(({ id }) => isPlugged(world, id, network.id));
  const linked = plugged.filter(({ id }) => hasLink(world, id, network.id));
  const dead = plugged.filter((host) => !linked.includes(host));
  if (dead.length === 0) return [];
  return [
    linked.length === 0
      ? failed([network], `No node has a link to ${network.name}.`, 'Check the switch of this network.')
      : failed(
          [...dead, network],
          `${listedNames(dead)} ${verb(dead, 'has', 'have')} no link to ${network.name}.`,
          'Check the adapter, its cable and its switch port.',
        ),
  ];
};

/** Finds nodes that cannot communicate although their links are up. Networks with the same problem share a finding. */
const silent = ({ world, hosts }: ValidationContext, networks: readonly Network[]) => {
  const found = networks.flatMap((network) => {
    const linked = pairsOf(hosts.filter(({ id }) => hasLink(world, id, network.id)));
    const pairs = linked.filter(([a, b]) => !carries(world, a.id, b.id, network.id));
    return bundled(pairs).map(({ one, others }) => ({
      network,
      about: one === null ? others : [one, ...others],
      text:
        one === null
          ? `${listedNames(others)} cannot reach each other`
          : `${one.name} cannot reach ${listedNames(others)}`,
    }));
  });
  return [...Map.groupBy(found, ({ text }) => text)].map(([text, on]) =>
    failed(
      [...on[0].about, ...on.map(({ network }) => network)],
      `${text} on ${listedNames(on.map(({ network }) => network))}, although the links are up.`,
      'Check the switches, trunks, VLANs and firewalls between these nodes.',
    ),
  );
};

const lossOn = ({ hosts }: ValidationContext, network: Network) =>
  hosts.flatMap((host) =>
    host.jitters
      .filter((jitter) => jitter.network === network.id)
      .map(({ percent }) =>
        warning(
          [host, network],
          `${host.name} loses ${percent} % of its packets on ${network.name}.`,
          'Check the adapter, its driver and its cable.',
        ),
      ),
  );

/** Finds nodes that can communicate over only one network. */
const singlePaths = (context: ValidationContext) => {
  const networks = ofCluster(context);
  const over = new Map<Network, [Host, Host][]>();
  for (const [a, b] of pairsOf(context.hosts)) {
    const ways = networks.filter(({ id }) => carries(context.world, a.id, b.id, id));
    if (ways.length === 1) over.set(ways[0], [...(over.get(ways[0]) ?? []), [a, b]]);
  }
  return [...over].flatMap(([network, pairs]) =>
    bundled(pairs).map(({ one, others }) =>
      warning(
        [...(one === null ? [] : [one]), ...others, network],
        `${one === null ? `${listedNames(others)} can reach each other` : `${one.name} can reach ${listedNames(others)}`} only over ${network.name}, which is a single point of failure.`,
        'Add a second cluster network between these nodes.',
      ),
    ),
  );
};

const communication: ValidationCheck = (context) => {
  if (context.hosts.length < 2)
    return notApplicable('Only one node is on, so there is no communication to test.');
  const networks = networksOf(context);
  return checkResult(
    'All nodes can reach each other on every network, and any two nodes share more than one cluster network.',
    [
      ...networks.flatMap((network) => linksOn(context, network)),
      ...silent(context, networks),
      ...networks.flatMap((network) => lossOn(context, network)),
      ...singlePaths(context),
    ],
  );
};

/** Nodes on which the addresses of the guests of another node would not work (R-107). */
const guestsApart = (world: ValidationContext['world'], hosts: readonly Host[]) => {
  const offered = hosts.map((host) => guestSubnetsOn(world, host));
  const used = new Set(offered.flatMap((all) => all.slice(0, 1)));
  return [...used].flatMap((subnet) => {
    const without = hosts.filter((_, i) => !addressWorks(subnet, offered[i]));
    return without.length === 0
      ? []
      : [
          warning(
            without,
            `${listedNames(without)} ${verb(without, 'has', 'have')} no network for virtual machines on ${subnet}. Guests with an address in this subnet cannot be reached there.`,
            'Stretch one subnet for virtual machines over both sites.',
          ),
        ];
  });
};

/** Uses the same function as live migration. Nodes that cannot reach each other at all are left to another test. */
const subnets: ValidationCheck = ({ world, hosts }) => {
  const apart = pairsOf(hosts).filter(
    ([a, b]) => networkBetween(world, a.id, b.id) !== undefined && !haveCommonSubnet(world, a.id, b.id),
  );
  return checkResult('Any two nodes share a subnet.', [
    ...bundled(apart).map(({ one, others }) =>
      warning(
        [...(one === null ? [] : [one]), ...others],
        `${one === null ? `${listedNames(others)} do not share a subnet` : `${one.name} does not share a subnet with ${listedNames(others)}`}, so live migration between them is not possible.`,
        'Extend one subnet to both sites, or use quick migration and change the IP addresses of the virtual machines.',
      ),
    ),
    ...guestsApart(world, hosts),
  ]);
};

export const network: ValidationChecks<'Network'> = {
  'List Network Binding Order': wired(listingTest(({ nics }) => nics.map(({ name }) => name).join(', '))),
  'Validate Cluster Network Configuration': wired(clusterNetworks),
  'Validate IP Configuration': wired(ipConfiguration),
  'Validate Multiple Subnet Properties': wired(subnets),
  'Validate Network Communication': wired(communication),
};
