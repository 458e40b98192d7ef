/**
 * "Validate This Cluster": tests the current state of a cluster. The tests change nothing and use the simulation's own
 * functions, so that a report agrees with what a failover would do.
 */
import type { ClusterId, HostId } from '../../../domain/ids.ts';
import {
  VALIDATION_TESTS,
  worstResultOf,
  type RunnableTestName,
  type ValidationCategory,
  type ValidationFinding,
  type ValidationReport,
  type ValidationResult,
  type ValidationTest,
  type ValidationTestName,
} from '../../../domain/validation.ts';
import { versionsOf, type TestInfo } from '../../../domain/validation/test-info.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { bestPractices } from './best-practices.ts';
import { clusterConfiguration } from './cluster-configuration.ts';
import { asFarAsKnown } from './imported.ts';
import { inventory } from './inventory.ts';
import { network } from './network.ts';
import {
  notApplicable,
  validationContextOf,
  type ValidationCheck,
  type ValidationCheckResult,
  type ValidationContext,
} from './context.ts';
import { storage } from './storage.ts';
import { system } from './system.ts';
import { poolOfCluster } from '../../hardware/pools.ts';

const checks: Record<RunnableTestName, ValidationCheck> = {
  ...inventory,
  ...network,
  ...storage,
  ...system,
  ...clusterConfiguration,
  ...bestPractices,
};

/** The only test that also runs when all nodes are off, because it reports which nodes are off. */
const OF_NODES_THAT_ARE_OFF: ValidationTestName = 'Validate Required Services';

/** Failed means that Microsoft does not support the cluster, so only the tests of its wizard may report it (R-1620). */
const atMostWarning = (finding: ValidationFinding): ValidationFinding =>
  finding.level === 'Failed' ? { ...finding, level: 'Warning' } : finding;

const runCheck = (
  context: ValidationContext,
  name: ValidationTestName,
  { scope, outdated, lacks }: TestInfo,
): ValidationCheckResult => {
  if (outdated !== undefined && !versionsOf(scope).includes(context.cluster.os))
    return notApplicable(outdated);
  if (lacks !== undefined) return notApplicable(`The simulation has ${lacks}.`);
  if (context.hosts.length === 0 && name !== OF_NODES_THAT_ARE_OFF)
    return notApplicable('All nodes are off, so this test cannot run.');
  const seen = asFarAsKnown(context, name, checks[name as RunnableTestName](context));
  return scope.origin === 'Windows' ? seen : { ...seen, findings: seen.findings.map(atMostWarning) };
};

const resultOf = ({ applies, findings }: ValidationCheckResult): ValidationResult =>
  applies
    ? worstResultOf(['Success', ...findings.map(({ level }) => (level === 'Note' ? 'Success' : level))])
    : 'Not applicable';

/**
 * Whether a test appears in the report. A test that is outdated for a version stays listed, to say why it does not
 * apply.
 */
const isListed = (
  { scope, outdated, storage: only }: TestInfo,
  { cluster }: ValidationContext,
  kind: TestInfo['storage'],
): boolean =>
  (only ?? kind) === kind &&
  versionsOf(outdated === undefined ? scope : { ...scope, unless: undefined }).includes(cluster.os);

/** `newcomers` are stand-alone hosts that are to be added. With them, the cluster that is tested does not exist yet. */
export const validate = (
  world: ReadWorld,
  id: ClusterId,
  newcomers: readonly HostId[] = [],
): ValidationReport | null => {
  if (!Object.hasOwn(world.clusters, id)) return null;
  const context = validationContextOf(world, id);
  const hosts = [...context.hosts, ...newcomers.map((host) => world.hosts[host])];
  return reportOn(newcomers.length > 0 ? { ...context, hosts, isDraft: true } : context);
};

export const reportOn = (context: ValidationContext): ValidationReport => {
  const kind = poolOfCluster(context.world, context.cluster.id) ? 'pool' : 'array';
  // The category Storage tests shared disks, which a cluster with a pool does not have.
  const categories = Object.entries(VALIDATION_TESTS).filter(
    ([category]) =>
      (!context.isDraft || category !== 'Cluster Configuration') &&
      (kind === 'array' || category !== 'Storage'),
  );
  const tests = categories.flatMap(([category, some]) =>
    Object.entries<TestInfo>(some)
      .filter(([, test]) => isListed(test, context, kind))
      .map(([name, test]): ValidationTest => {
        const seen = runCheck(context, name as ValidationTestName, test);
        return {
          name: name as ValidationTestName,
          category: category as ValidationCategory,
          origin: test.scope.origin,
          versions: versionsOf(test.scope),
          result: resultOf(seen),
          why: test.why,
          says: seen.findings.length === 0 ? seen.says : null,
          findings: seen.findings,
        };
      }),
  );
  return {
    cluster: context.cluster.id,
    at: context.world.now,
    result: worstResultOf(tests.map(({ result }) => result)),
    tests,
  };
};
