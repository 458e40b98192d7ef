/** Every single failure that can happen to a datacenter as it is. */
import { WITNESS_FAULTS } from '../../../simulation/domain/clusters/witness-faults.ts';
import { ADAPTERS } from '../../../simulation/domain/hosts/adapters.ts';
import { CONTROLLERS } from '../../../simulation/domain/storage/controllers.ts';
import { pathsOf } from '../../../simulation/domain/storage/fabrics.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { CASE_KINDS, type FailureCase, type CaseKind } from '../model/analysis.ts';
import { checkFault } from '../../../simulation/engine/faults/inject-and-heal.ts';
import { teamOf } from '../../../simulation/engine/hardware/network.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import { poolOfHost } from '../../../simulation/engine/hardware/pools.ts';

type NamedFault = FailureCase['faults'][number];

/** `isIntact` is false for a part that has already failed. */
type Part = FailureCase & { isIntact: boolean };

export const clusterNameOf = ({ clusters }: World, { cluster, esx }: Host): string | null =>
  cluster === null ? (esx?.cluster ?? null) : clusters[cluster].name;

const part = (kind: CaseKind, subject: string, fault: NamedFault, isIntact: boolean): Part => ({
  kind,
  subject,
  hosts: [],
  cluster: null,
  faults: [fault],
  isIntact,
});

/** The members of a team are equivalent, so one working adapter represents all. Storage adapters are played as paths. */
const adaptersOf = (world: World, { id, name: host, nics }: Host): Part[] =>
  [...new Set(nics.flatMap(({ network, purpose }) => (purpose === 'storage' ? [] : (network ?? []))))].map(
    (on) => {
      const network = world.networks[on].name;
      const adapter = ADAPTERS.at(teamOf(world, id, on).findIndex(({ link }) => link === 'up') + 1);
      const fault = { fault: 'nicFailure', host, network, adapter: adapter ?? 'all' } as const;
      return part('adapter', `an adapter of ${host} on ${network}`, fault, adapter !== 'all');
    },
  );

const ofHost = (world: World, host: Host): Part[] => {
  const { name } = host;
  const isOn = host.power.kind !== 'off';
  const itself = part('host', name, { fault: 'nodePowerLoss', host: name }, isOn);
  const path = part(
    'path',
    `a storage path of ${name}`,
    { fault: 'storagePathLoss', host: name },
    pathsOf(host).up > 0,
  );
  const drive = part(
    'drive',
    `a drive of ${name}`,
    { fault: 'driveFailure', host: name },
    checkFault(world, { kind: 'driveFailure', host: host.id }) === null,
  );
  const all = isOn
    ? [itself, ...adaptersOf(world, host), poolOfHost(world, host.id) ? drive : path]
    : [itself];
  return all.map((it) => ({ ...it, hosts: [name], cluster: clusterNameOf(world, host) }));
};

const ofWitness = (world: World, { id, name, quorumModel }: Cluster): Part[] => {
  const fault = WITNESS_FAULTS[quorumModel];
  if (fault === null) return [];
  const isIntact = checkFault(world, { kind: fault, cluster: id }) === null;
  return [
    { ...part('witness', `the witness of ${name}`, { fault, cluster: name }, isIntact), cluster: name },
  ];
};

const ofArrays = ({ arrays }: World): Part[] =>
  Object.values(arrays)
    .filter(({ pool }) => !pool)
    .flatMap(({ name: array, down, controllers, controllersOut }) => [
      part('array', `the array ${array}`, { fault: 'arrayDown', array }, !down),
      ...CONTROLLERS.slice(0, down ? 0 : controllers).map((controller) =>
        part(
          'controller',
          controllers === 1 ? `the controller of ${array}` : `controller ${controller} of ${array}`,
          { fault: 'controllerFailover', array, controller },
          !controllersOut.includes(controller),
        ),
      ),
    ]);

/** A site is destroyed, which includes all that a power cut does. One that has no power now is not played. */
const ofSites = (world: World): Part[] => {
  const sites = Object.values(world.sites);
  if (sites.length === 0)
    return [
      part(
        'site',
        'the whole site',
        { fault: 'datacenterDestroyed' },
        checkFault(world, { kind: 'sitePowerLoss' }) === null,
      ),
    ];
  return [
    ...sites.map(({ name, down }) =>
      part(
        'site',
        /\bsite\b/i.test(name) ? name : `the site ${name}`,
        { fault: 'siteDestroyed', site: name },
        !down,
      ),
    ),
    ...Object.values(world.siteLinks).map(({ name, cut }) =>
      part('siteLink', `the link ${name}`, { fault: 'siteLinkLoss', siteLink: name }, !cut),
    ),
  ];
};

const partsOf = (world: World): Part[] => [
  ...Object.values(world.hosts).flatMap((host) => ofHost(world, host)),
  ...ofArrays(world),
  ...ofSites(world),
  ...Object.values(world.networks).map(({ name, down }) =>
    part('switch', `the ${name} switch`, { fault: 'networkDown', network: name }, !down),
  ),
  ...Object.values(world.clusters).flatMap((cluster) => ofWitness(world, cluster)),
  ...Object.values(world.servers)
    .filter(({ roles }) => roles.includes('directory'))
    .map(({ name, stopped }) =>
      part(
        'directory',
        `the domain controller ${name}`,
        { fault: 'dcDown', server: name },
        !stopped.includes('directory'),
      ),
    ),
];

/** `broken`: the subjects of the parts that have already failed. */
export const singleCases = (world: World): { cases: FailureCase[]; broken: string[] } => {
  const parts = partsOf(world).toSorted((a, b) => CASE_KINDS.indexOf(a.kind) - CASE_KINDS.indexOf(b.kind));
  return {
    cases: parts.flatMap(({ isIntact, ...one }) => (isIntact ? one : [])),
    broken: parts.flatMap(({ isIntact, subject }) => (isIntact ? [] : subject)),
  };
};
