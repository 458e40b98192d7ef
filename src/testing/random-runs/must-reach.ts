/**
 * What a large swarm must reach at least once, and what is exempt. *Seldom* means in fewer than 14 of 10,000 runs on
 * average, so requiring it would fail a new seed by chance. `scripts/golden.test.ts` and `scripts/refusals.test.ts`
 * check that a scenario or a test covers every exemption.
 */
import { SIM_EVENTS, type SimEventName } from '../../simulation/domain/events.ts';
import { FAULT_KINDS } from '../../simulation/domain/faults.ts';
import { REFUSALS, type RefusalCode } from '../../simulation/domain/refusals.ts';
import type { CommandName } from '../../simulation/protocol/commands.ts';
import { commandRules } from '../../simulation/engine/wiring/commands.ts';
import { REDESIGNS } from '../../simulation/engine/testing/random-actions.ts';
import { SOMETIMES_NAMES } from '../../simulation/engine/testing/sometimes.ts';
import type { Tally } from '../../simulation/engine/testing/tally.ts';
import { SETUP_NAMES } from '../../simulation/engine/testing/random-setup.ts';

/** Refusals that random actions cannot trigger. */
const NEVER_REFUSED: readonly RefusalCode[] = [
  // Only Stop-ClusterNode asks to keep quorum.
  'stop-costs-quorum',
  // Random stores have one place and few names, no random restore names a point, and a fire fits its datacenter.
  'store-in-two-places',
  'too-many-stores',
  'no-such-point',
  'datacenter-has-sites',
  // A random datacenter has no tests, and no outside service.
  'store-rate-measured',
  'outside-service',
  // Notes have their own property test.
  'guest-takes-no-input',
  'note-too-long',
  'note-waits-for-disk',
  // Random actions name only existing objects, letters that the catalog allows, and each node once.
  'unknown-vm',
  'unknown-host',
  'unknown-group',
  'unknown-resource',
  'unknown-network',
  'unknown-lun',
  'unknown-array',
  'unknown-cluster',
  'unknown-server',
  'unknown-site',
  'unknown-site-link',
  'unknown-job',
  'unknown-guest-cluster',
  'letter-reserved',
  'no-such-place',
  'no-such-iso',
  'nobody-named',
  'owner-twice',
  // No random run clears an evicted host.
  'node-not-evicted',
  // A cluster has few LUNs with letters.
  'no-letter-left',
  'letters-used-up',
  // A new LUN gets at most one path.
  'two-paths',
  // An array has few LUNs, and no host is connected over SAS.
  'too-many-luns',
  'no-sas-port',
  // A random datacenter has one guest cluster, and all clustered guests are its nodes.
  'not-a-guest-node',
  // Random sets depend only on earlier sets.
  'set-needs-itself',
  // Every host has the Enterprise edition.
  'edition-cannot-cluster',
  // These need sixteen nodes, or fifty checkpoints of one machine.
  'cluster-full',
  'too-many-checkpoints',
  // No guest is a domain controller.
  'vm-is-last-server',
  // An update outlasts the period of random actions.
  'no-updates',
  // Only a new guest cluster, adapter or site triggers these. Those actions have separate random runs (`REDESIGNS`).
  'guest-nodes-miscounted',
  'already-a-guest-node',
  'guest-cannot-cluster',
  'guests-differ',
  'guest-has-other-task',
  'guest-not-available',
  'guest-edition',
  'guest-host-edition',
  'guest-needs-iscsi',
  'guest-disk-in-use',
  'guest-disk-not-served',
  'guest-disk-elsewhere',
  'guest-disk-not-needed',
  'guest-cluster-unnamed',
  'no-network-for-guests',
  'adapters-not-listed',
  'too-many-adapters',
  'adapter-without-iscsi',
  'adapter-without-link',
  'has-sites',
  'site-name-taken',
  'site-with-shared-volume',
  'site-with-sas',
  'site-without-luns',
  'site-needs-two-nodes',
  'site-needs-all-nodes',
  // Bare hosts also have separate random runs.
  'feature-missing',
  'already-set-up',
  'no-feature-chosen',
  'switch-name-differs',
  'no-iscsi-port',
  'target-not-reached',
  'disk-not-seen',
  'disk-not-formatted',
  'letter-needs-partition',
  // Random actions name only existing host groups and library items, and each host of a new cluster once.
  'unknown-host-group',
  'unknown-library-item',
  'nodes-miscounted',
  // Random actions use valid figures, change two placement weights, and give a service one machine and one dependency.
  'bad-figure',
  'no-placement-weight',
  'service-without-machines',
  'dependency-twice',
  // A new virtual machine is given no guest or generation, and a size only for a blank disk.
  'guest-needs-generation-1',
  'guest-too-new',
  'only-for-blank-disk',
  // A datacenter has a pool or arrays, never both, and a new volume is given no resiliency.
  'array-is-no-pool',
  'cluster-has-pool',
  'resiliency-not-offered',
  // Half an hour of actions fills no datacenter, server or list of services, and a cluster keeps its last node.
  'datacenter-full',
  'no-drive-bay',
  'too-many-services',
  'only-host',
];

/** Events that no random run can emit. */
const NEVER_EMITTED: readonly SimEventName[] = [
  // A day has to pass.
  'nameNotRefreshed',
  // More machines on one host than a small datacenter has.
  'vmTooMany',
  // Every guest has one virtual processor.
  'vmLacksProcessors',
  // No guest is a domain controller.
  'domainClockBehind',
  // Both sites of a datacenter with replicas have the same subnets.
  'replicaAddressed',
  // Only earlier versions emit this.
  'groupStaysOnline',
  // These come from actions that are not in the mix.
  'applicationNameNotCreated',
  'adapterAdded',
  'siteAdded',
  'guestClusterCreated',
  'nodeCleared',
  'clusteringInstalled',
  'multipathInstalled',
  'virtualSwitchCreated',
  'iscsiServiceStarted',
  'iscsiConnected',
  'iscsiDisksClaimed',
  'iscsiSessionsEnded',
  'diskPrepared',
  'diskFormatted',
];

const NEVER_GIVEN: readonly CommandName[] = [
  ...REDESIGNS,
  ...SETUP_NAMES,
  'clearNode',
  'writeNote',
  'saveNote',
  'setTargets',
  'setProposal',
  'setRunbook',
];

const SELDOM_REFUSED: readonly RefusalCode[] = [
  'attack-unnoticed',
  'firmware-needs-controllers',
  'computer-object-denied',
  'restore-finds-room',
  'store-not-reached',
  'store-conflict',
  'host-runs-vms',
  'witness-is-shared-volume',
  'adapters-need-generation-2',
  'backup-pass-through',
  'convert-has-checkpoints',
  'convert-needs-off',
  'disk-name-taken',
  'drained-with-storage',
  'drives-in-pool',
  'fault-in-the-way',
  'files-busy',
  'guest-disk-lost',
  'guest-hangs',
  'hardware-has-checkpoints',
  'has-credentials',
  'host-is-busy',
  'in-storage-maintenance',
  'library-item-in-use',
  'lun-has-fault',
  'lun-has-less-free',
  'lun-not-reached',
  'mac-taken',
  'memory-does-not-fit',
  'memory-has-checkpoints',
  'move-needs-network',
  'network-not-there',
  'no-cluster-network',
  'no-common-subnet',
  'no-hyper-v-target',
  'no-such-adapter',
  'nobody-left',
  'node-joining',
  'node-leaving',
  'node-not-cleared',
  'node-not-reached',
  'nodes-differ',
  'not-a-shared-volume',
  'one-controller',
  'pool-is-full',
  'quorum-forced',
  'replica-test-needs-volume',
  'restore-while-running',
  'service-stopping',
  'several-in-group',
  'shared-iso',
  'tip-in-progress',
  'unknown-fault',
  'validation-failed',
  'vm-version-has-checkpoints',
  'host-in-setup',
  'upgrade-during-backup',
  'upgrade-lacks-vote',
  'vm-version-not-run',
  'vm-version-not-upgraded',
  'vm-version-too-new',
  'vm-version-too-old',
  'volume-is-backed-up',
  'witness-is-defended',
];

const SELDOM_EMITTED: readonly SimEventName[] = [
  'directoryRepairing',
  'firmwareNotUpdated',
  'nameNotCreated',
  'vmCopiedBack',
  'storagePoolUpdated',
  'upgradeRolledBack',
  'storageChangedInMixedMode',
  'addressWithoutAdapter',
  'applicationFailed',
  'arrayBears',
  'arrayDataLost',
  'checkpointFailed',
  'clusterNotCreated',
  'clusteredApplicationCrashed',
  'configurationForcedOff',
  'connectivityLost',
  'controllerCatchesUp',
  'controllerWentBack',
  'conversionCanceled',
  'conversionFailed',
  'coordinatorLostPaths',
  'databaseRead',
  'databaseStale',
  'disksUnseen',
  'formUnfit',
  'groupPreempted',
  'groupStaysOffline',
  'hostForcedOff',
  'joinBroken',
  'joinUnfit',
  'joinWithoutDisk',
  'liveMigrationWaits',
  'liveNetworkMissing',
  'liveRestoreFailed',
  'liveRestored',
  'memoryFileExtended',
  'mergeInterrupted',
  'mergeNeedsRoom',
  'moveCopyingLive',
  'moveNotRestored',
  'noConnectivity',
  'nodeNotAdded',
  'nodeNotEvicted',
  'nodeNotUpdated',
  'onlyDisabledLeft',
  'replicationResynchronized',
  'replicationReversed',
  'serviceDisowned',
  'siteCopyStale',
  'siteTakesOver',
  'storageMigrationQueued',
  'vmNeedsClusterService',
  'tipNotImplemented',
  'updateFinishesRestart',
  'updateRetried',
  'vmNotShutDown',
  'vmStartNotInitiated',
  'vmStateUnreadable',
  'vmTransferStalled',
  'vmotionFailed',
  'volumeRedirected',
];

/** These need a completed site failover, or a completed upgrade of a pool. */
const SELDOM_ACCEPTED: readonly CommandName[] = [
  'resyncReplication',
  'updateSiteAddresses',
  'updateStoragePool',
];

/**
 * What a swarm need not reach; a scenario or a test must cover it instead. `orders` are actions, and `facts` are
 * events.
 */
export const EXEMPT = {
  orders: [...NEVER_GIVEN, ...SELDOM_ACCEPTED],
  faults: ['secondDiskFailure'] satisfies typeof FAULT_KINDS,
  refusals: [...NEVER_REFUSED, ...SELDOM_REFUSED],
  facts: [...NEVER_EMITTED, ...SELDOM_EMITTED],
  /** Each goal with a scenario that reaches it. */
  sometimes: {
    'an arbitration is dropped by a new regroup': 'challenge-dropped',
    'a saved state is restored after its target died': 'target-dies-while-restoring',
    'a fault is healed before anybody has missed anything': 'heartbeats-lost-now-and-then',
  },
};

/** Lists the coverage goals that a tally has not reached. */
export const notReached = ({ accepted, refused, facts, faults, sometimes }: Tally): string[] => {
  const kinds = new Set([...faults.keys()].map((key) => key.split(' | ')[0]));
  const codes = new Set([...refused.keys()].map((key) => key.split(': ')[1]));
  const missing = (
    what: string,
    all: readonly string[],
    exempt: readonly string[],
    reached: { has(name: string): boolean },
  ) => all.filter((name) => !exempt.includes(name) && !reached.has(name)).map((name) => `${what} ${name}`);
  return [
    ...missing('order', Object.keys(commandRules), EXEMPT.orders, accepted),
    ...missing('fault', FAULT_KINDS, EXEMPT.faults, kinds),
    ...missing('refusal', Object.keys(REFUSALS), EXEMPT.refusals, codes),
    ...missing('fact', Object.keys(SIM_EVENTS), EXEMPT.facts, facts),
    ...missing('sometimes', SOMETIMES_NAMES, Object.keys(EXEMPT.sometimes), sometimes),
  ];
};
