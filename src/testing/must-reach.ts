/** What a large swarm has to reach at least once; what is told here and not reached is something that nobody tests. */
import { FACTS, type FactName } from '../domain/facts.ts';
import { FAULT_KINDS } from '../domain/faults.ts';
import { REFUSALS, type RefusalCode } from '../domain/refusals.ts';
import { commandRules } from '../engine/wiring/commands.ts';
import { REDESIGNS } from '../engine/testing/random-orders.ts';
import { SOMETIMES_NAMES } from '../engine/testing/sometimes.ts';
import type { Tally } from '../engine/testing/tally.ts';

/** Refusals that random orders cannot meet; tables of bad orders do (`scripts/refusals.test.ts`). */
const NEVER_REFUSED: ReadonlySet<RefusalCode> = new Set<RefusalCode>([
  // They name only what is there, in amounts and with letters that the catalogue allows, and each node once.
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
  'unknown-fault',
  'unknown-job',
  'unknown-guest-cluster',
  'amount-out-of-range',
  'letter-reserved',
  'no-such-place',
  'no-such-iso',
  'nobody-named',
  'owner-twice',
  // No random run clears an evicted host.
  'node-not-evicted',
  // Every host is plugged into both networks, LUNs have much space, and a cluster has few of them with letters.
  'no-such-adapter',
  'lun-has-less-free',
  'no-letter-left',
  'letters-used-up',
  // A new LUN is given one path at most.
  'two-paths',
  // There is one array with few LUNs, and no host is connected over SAS.
  'no-array',
  'too-many-luns',
  'no-sas-port',
  // All guests of a random datacenter that are clustered are nodes of the one guest cluster.
  'not-a-guest-node',
  // Random sets need only those before them.
  'set-needs-itself',
  // Every host has the Enterprise edition.
  'edition-cannot-cluster',
  // They take sixteen nodes, or fifty checkpoints of one machine.
  'cluster-full',
  'too-many-checkpoints',
  // No guest is a domain controller.
  'vm-is-last-server',
  // An update takes longer than actions are given.
  'no-updates',
  // So seldom that ten thousand runs may miss them.
  'hardware-has-checkpoints',
  'mac-taken',
  'guest-disk-lost',
  'tip-in-progress',
  'no-cluster-network',
  'no-common-subnet',
  'node-not-reached',
  'other-os',
  'files-busy',
  'network-not-there',
  'move-lacks-memory',
  'move-needs-network',
  'move-pass-through',
]);

/** Facts that no random run can meet; each is in the trace of a scenario, or in a test. */
const NEVER_TOLD: ReadonlySet<FactName> = new Set<FactName>([
  // Every host is plugged into both networks, and the cluster uses both.
  'addressWithoutAdapter',
  'onlyDisabledLeft',
  // A day has to pass.
  'nameNotRefreshed',
  // More machines on one host than a small datacenter has.
  'vmTooMany',
  // Every guest has one virtual processor.
  'vmLacksProcessors',
  // No guest is a domain controller.
  'domainClockBehind',
  // Of earlier versions.
  'groupStaysOnline',
  // So seldom that ten thousand runs may miss them.
  'arrayDataLost',
  'hostForcedOff',
  'liveMigrationNotStarted',
  'liveNetworkMissing',
  'liveRestored',
  'liveRestoreFailed',
  'mergeNeedsRoom',
  'nodeNotUpdated',
  'protectedNetworkLost',
  'storageMigrationQueued',
  'updateRetried',
  'vmFollowsPartner',
  'serviceDisowned',
  'nodeCleared',
  'tipNotImplemented',
  'updateFinishesRestart',
  'volumeMaintenanceFailed',
]);

const NEVER_GIVEN: ReadonlySet<string> = new Set([...REDESIGNS, 'clearNode']);

/** Names of what was not reached. */
export const notReached = ({ accepted, refused, facts, faults, sometimes }: Tally): string[] => {
  const kinds = new Set([...faults.keys()].map((key) => key.split(' | ')[0]));
  const codes = new Set([...refused.keys()].map((key) => key.split(': ')[1]));
  const missing = (what: string, all: readonly string[], reached: { has(name: string): boolean }) =>
    all.filter((name) => !reached.has(name)).map((name) => `${what} ${name}`);
  return [
    ...missing(
      'order',
      Object.keys(commandRules).filter((name) => !NEVER_GIVEN.has(name)),
      accepted,
    ),
    ...missing('fault', FAULT_KINDS, kinds),
    ...missing(
      'refusal',
      (Object.keys(REFUSALS) as RefusalCode[]).filter((code) => !NEVER_REFUSED.has(code)),
      codes,
    ),
    ...missing(
      'fact',
      (Object.keys(FACTS) as FactName[]).filter((name) => !NEVER_TOLD.has(name)),
      facts,
    ),
    ...missing('sometimes', SOMETIMES_NAMES, sometimes),
  ];
};
