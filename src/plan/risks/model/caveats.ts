/** Decides which verdicts depend on which assumptions of an import, and puts those caveats into words. */
import type { Assumption, AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { listed } from '../../../simulation/domain/text/listed.ts';
import { staysDown, type FailureCase, type CaseKind, type CaseCell } from './analysis.ts';

type Outcome = Pick<CaseCell, 'machines' | 'reasons'>;
type AppliesTo = (kind: CaseKind, outcome: Outcome) => boolean;

const of =
  (...kinds: CaseKind[]): AppliesTo =>
  (kind) =>
    kinds.includes(kind);

const losesHosts = of('host', 'pair', 'maintenance', 'site', 'siteLink');
const comesBack: AppliesTo = (_, { machines }) => machines.some((it) => !staysDown(it));
const needsCapacity: AppliesTo = (kind, outcome) => losesHosts(kind, outcome) || comesBack(kind, outcome);
const needsVotes: AppliesTo = (kind, outcome) => losesHosts(kind, outcome) || kind === 'witness';
/** Storage on the hosts themselves, or behind their network, also fails with them. */
const ofStorage = of('array', 'controller', 'path', 'switch', 'adapter');
const onHosts: AppliesTo = (kind, outcome) => ofStorage(kind, outcome) || losesHosts(kind, outcome);

const ofNetworks = of('switch', 'adapter');
const ofPools: AppliesTo = (kind, outcome) => kind === 'drive' || losesHosts(kind, outcome);

/** `assumed` completes "We made assumptions about …". `says` is a sentence of its own. */
const CAVEATS: Record<AssumptionTopic, { concerns: AppliesTo } & ({ assumed: string } | { says: string })> = {
  'host-size': { concerns: needsCapacity, assumed: 'the memory of the hosts' },
  hosts: { concerns: needsCapacity, assumed: 'the number of hosts' },
  placement: { concerns: needsCapacity, assumed: 'where virtual machines run' },
  'power-state': { concerns: needsCapacity, assumed: 'which virtual machines are running' },
  memory: { concerns: needsCapacity, assumed: 'the memory of virtual machines' },
  witness: { concerns: needsVotes, assumed: 'the witness' },
  version: {
    concerns: (...args) => needsVotes(...args) || comesBack(...args),
    assumed: 'the version of Windows Server',
  },
  clustered: { concerns: losesHosts, assumed: 'which virtual machines are highly available' },
  volumes: { concerns: of('array', 'controller', 'path'), assumed: 'the volumes of virtual machines' },
  hardware: { concerns: ofStorage, assumed: 'the network and storage hardware' },
  'boot-times': { concerns: comesBack, assumed: 'boot times' },
  directory: { concerns: of('directory'), assumed: 'the domain controller' },
  array: { concerns: of('array', 'controller'), assumed: 'the arrays' },
  site: { concerns: of('site'), assumed: 'the site' },
  replicas: { concerns: of('array'), assumed: 'the server, interval and age of replicas' },
  switches: { concerns: ofNetworks, assumed: 'the switches' },
  paths: { concerns: of('path', 'controller'), assumed: 'the storage paths' },
  drives: { concerns: losesHosts, assumed: 'which drives are cluster disks' },
  disks: { concerns: () => false, assumed: 'the datastores of further disks' },
  load: { concerns: () => false, assumed: 'processor use' },
  'peak-load': { concerns: () => false, assumed: 'the peaks of processor use' },
  cores: { concerns: () => false, assumed: 'the cores of the hosts' },
  vcpus: { concerns: () => false, assumed: 'the processors of virtual machines' },
  'single-host-size': { concerns: () => false, assumed: 'the memory of single hosts' },
  reading: { concerns: () => false, assumed: 'the meaning of the tables' },
  'witness-place': { concerns: losesHosts, assumed: 'where the witness share is' },
  ha: { concerns: () => false, assumed: 'whether VMware HA is on' },
  'unlisted-hosts': { concerns: needsCapacity, assumed: 'the memory of hosts that are not listed' },
  resiliency: { concerns: ofPools, assumed: 'the resiliency of volumes' },
  'pool-drives': { concerns: ofPools, assumed: 'the drives of the pool' },
  shared: { concerns: losesHosts, assumed: 'which datastores are shared' },
  processors: {
    concerns: of('maintenance'),
    assumed: 'whether machines can migrate between the different processors',
  },
  'estimated-machines': { concerns: needsCapacity, assumed: 'all running machines' },
  'missing-machines': {
    concerns: needsCapacity,
    says: 'The hosts run more virtual machines than the inventory lists, so the real result may be worse.',
  },
  'did-not-fit': {
    concerns: needsCapacity,
    says: 'Some virtual machines were turned off or made smaller to fit, so the real result may be worse.',
  },
  vsan: {
    concerns: onHosts,
    says: 'vSAN is not simulated, so this is the result for the storage that would replace it on Hyper-V.',
  },
  s2d: {
    concerns: onHosts,
    says: 'Storage Spaces Direct is not simulated for this cluster. The real pool loses disks with each node.',
  },
  'local-storage': {
    // These machines stay down with their host wherever their disks are, so only a failure of storage can differ.
    concerns: (kind, outcome) =>
      ofStorage(kind, outcome) && outcome.machines.some((it) => !it.isHighlyAvailable),
    says: 'Virtual machines that are not highly available are simulated on an array. On local disks, they would not depend on it.',
  },
  'raw-disks': {
    concerns: ofStorage,
    says: 'Raw device mappings are simulated as virtual hard disks.',
  },
  nfs: {
    concerns: ofStorage,
    says: 'NFS datastores are simulated as a shared array, without their file server.',
  },
  smb: {
    concerns: ofStorage,
    says: 'SMB shares are simulated as a shared array, without their file server.',
  },
};

/**
 * Returns the unanswered assumptions that a case depends on. `clusters`: those that the case can affect; null for all.
 * The loss of the whole site depends only on the site.
 */
export const caveatsOf = (
  assumptions: readonly Assumption[],
  { kind, faults }: FailureCase,
  clusters: readonly string[] | null,
  outcome: Outcome,
): AssumptionTopic[] => [
  ...new Set(
    assumptions
      .filter(
        ({ topic, answered }) => !answered && (faults[0].fault !== 'datacenterDestroyed' || topic === 'site'),
      )
      .filter((it) => it.cluster === undefined || clusters === null || clusters.includes(it.cluster))
      .flatMap(({ topic }) => (CAVEATS[topic].concerns(kind, outcome) ? topic : [])),
  ),
];

/** Whole sentences; empty without caveats. */
export const caveatsText = (topics: readonly AssumptionTopic[]): string => {
  const all = topics.map((topic) => CAVEATS[topic]);
  const assumed = all.flatMap((it) => ('assumed' in it ? it.assumed : []));
  return sentences(
    ...all.map((it) => 'says' in it && it.says),
    assumed.length > 0 && `We made assumptions about ${listed(assumed, Infinity)}.`,
  );
};
