/** Limits validation in an imported datacenter, where most tests would check only values that the import assumed. */
import type { AssumptionTopic } from '../../../domain/import/assumptions.ts';
import type { EvidenceTopic } from '../../../domain/import/evidence.ts';
import type { ValidationFinding, ValidationTestName } from '../../../domain/validation.ts';
import { NOT_IN_INVENTORY } from '../../../domain/validation/test-info.ts';
import {
  failed,
  notApplicable,
  warning,
  type ValidationCheckResult,
  type ValidationContext,
} from './context.ts';

type Topics = readonly (AssumptionTopic | EvidenceTopic)[];

const NO_HYPER_V: Topics = ['vmware', 'other-platform'];
const SIZES: Topics = ['hosts', 'host-size', 'unlisted-hosts'];

/** The tests that an inventory can answer, each with the topics that make it unanswerable. */
const ANSWERABLE: Partial<Record<ValidationTestName, Topics>> = {
  'List Memory Information': SIZES,
  'Number of nodes': ['hosts', 'missing-hosts'],
  'Room for the loss of a node': [
    ...SIZES,
    'memory',
    'power-state',
    'placement',
    'clustered',
    'missing-machines',
    'estimated-machines',
    'missing-hosts',
    'incomplete',
  ],
  'Validate Operating System Versions': [...NO_HYPER_V, 'version'],
  'Validate Quorum Configuration': [...NO_HYPER_V, 'witness'],
  'Quorum configuration': [...NO_HYPER_V, 'witness'],
  'List Clustered Services and Applications': [...NO_HYPER_V, 'clustered'],
  'Validate Microsoft MPIO-Based Disks': ['paths', 'pool'],
};

/** `spare-path`: a dead path beside two or more that work, which is not simulated. */
type Mark = EvidenceTopic | 'spare-path';

const has = ({ world }: ValidationContext, mark: Mark, { id }: { id: string }): boolean =>
  world.datacenter.imported!.includes(`${mark} ${id}`);

/** The faults that an import found begin when the clock first runs. */
const isBeforeStart = ({ world }: ValidationContext): boolean =>
  world.now === 0 && Object.keys(world.faults).length === 0;

const ofHosts = (
  context: ValidationContext,
  mark: Mark,
  level: typeof failed,
  text: string,
  next: string,
): ValidationFinding[] =>
  context.hosts
    .filter((host) => has(context, mark, host))
    .map((host) => level([host], `The imported files show that ${host.name} ${text}.`, next));

const ofCluster = (
  context: ValidationContext,
  mark: Mark,
  level: typeof failed,
  text: string,
  next: string,
): ValidationFinding[] =>
  has(context, mark, context.cluster)
    ? [level([context.cluster], `The imported files show that ${text}.`, next)]
    : [];

/** The cluster notices a failed witness only at its next check. */
const witness = (context: ValidationContext): ValidationFinding[] => {
  const { world, cluster } = context;
  const isOut = Object.values(world.faults).some(
    ({ fault }) =>
      /^witness|^cloudKey/.test(fault.kind) && 'cluster' in fault && fault.cluster === cluster.id,
  );
  const isNoticed = cluster.witness !== null && world.resources[cluster.witness].state === 'Failed';
  return !isNoticed && (isOut || isBeforeStart(context))
    ? ofCluster(
        context,
        'witness-failed',
        failed,
        `the witness of ${cluster.name} has failed`,
        'Repair the witness, then bring it online.',
      )
    : [];
};

const CHECK_PORT = 'Check the port, its cable and its switch.';

/**
 * Findings for broken parts that the imported files show, but that the test cannot see in the simulated hardware, or
 * not yet.
 */
const SHOWN: Partial<Record<ValidationTestName, (context: ValidationContext) => ValidationFinding[]>> = {
  'Validate Quorum Configuration': witness,
  'Quorum configuration': witness,
  'Validate Microsoft MPIO-Based Disks': (context) => [
    ...ofHosts(context, 'no-path', failed, 'has no working path to a volume', CHECK_PORT),
    ...ofHosts(context, 'spare-path', warning, 'has a dead storage path', CHECK_PORT),
    ...(isBeforeStart(context)
      ? ofHosts(context, 'dead-path', warning, 'has a dead storage path', CHECK_PORT)
      : []),
  ],
  'Validate Network Communication': (context) => [
    ...ofCluster(
      context,
      'network-down',
      warning,
      `a network of ${context.cluster.name} is not up`,
      'Check its switch and adapters.',
    ),
    ...ofHosts(context, 'no-uplink', failed, 'has a virtual switch without a working adapter', CHECK_PORT),
    ...ofHosts(
      context,
      'one-uplink',
      warning,
      'has a virtual switch with at most one working adapter',
      CHECK_PORT,
    ),
  ],
  'List All Disks': (context) => [
    ...ofCluster(
      context,
      'volume-down',
      failed,
      `a volume of ${context.cluster.name} is not accessible`,
      'Bring the volume online.',
    ),
    ...ofHosts(context, 'drive-unhealthy', warning, 'has a drive that is not healthy', 'Replace the drive.'),
  ],
};

/**
 * Restricts a test's result to what the imported files can prove. While a fault is active, imported or injected,
 * warnings and failures are always reported.
 */
export const asFarAsKnown = (
  context: ValidationContext,
  name: ValidationTestName,
  seen: ValidationCheckResult,
): ValidationCheckResult => {
  const { datacenter, faults } = context.world;
  const open = datacenter.imported;
  if (open === undefined) return seen;
  const isAnswerable = ANSWERABLE[name]?.every((topic) => !open.includes(topic));
  const ofFaults =
    Object.keys(faults).length > 0 ? seen.findings.filter(({ level }) => level !== 'Note') : [];
  const findings = [...(SHOWN[name]?.(context) ?? []), ...(isAnswerable ? seen.findings : ofFaults)];
  if (findings.length > 0) return { ...seen, findings, applies: true };
  return isAnswerable ? seen : notApplicable(NOT_IN_INVENTORY);
};
