/** Test-Cluster. Windows writes its report to a file; this prompt has none, so it writes an object for each test. */
import type { AnswerOf } from '../../api/contract/operations.ts';
import { nameKey } from '../../simulation/domain/names.ts';
import { VALIDATION_CATEGORIES, VALIDATION_TESTS } from '../../simulation/domain/validation.ts';
import { versionsOf, versionsText, type TestInfo } from '../../simulation/domain/validation/test-info.ts';
import { cmdlet, objectType } from '../connection/definitions.ts';
import { NotSimulated } from '../language/errors.ts';
import { MODULE, NAMESPACE, type ClusterCall } from './items.ts';
import { Cluster, Force, piped } from './parameters.ts';
import { clusterIn, hostNamed, type ClusterScope } from './scope.ts';
import { ignored } from '../language/unlike-windows.ts';

type Test = AnswerOf<'validation'>['tests'][number];
type Named = Pick<Test, 'origin' | 'versions'> & { category: string; name: string };

const ALL: Named[] = VALIDATION_CATEGORIES.flatMap((category) =>
  Object.entries<TestInfo>(VALIDATION_TESTS[category]).map(([name, { scope }]) => ({
    category,
    name,
    origin: scope.origin,
    versions: versionsOf(scope),
  })),
);

const NAMES = {
  Category: ({ category }: Named) => category,
  DisplayName: ({ name }: Named) => name,
  LabOrigin: ({ origin }: Named) => origin,
  LabVersions: ({ versions }: Named) => versionsText(versions),
};

const TEST_INFO = objectType<Named>({
  name: `${NAMESPACE}.ClusterTestInfo`,
  properties: NAMES,
  table: ['Category', 'DisplayName', 'LabOrigin', 'LabVersions'],
});

const RESULT = objectType<Test>({
  name: 'FailoverLab.ValidationResult',
  properties: {
    ...NAMES,
    Result: ({ result }) => result,
    Findings: ({ findings }) => findings.map(({ text, next }) => `${text} ${next}`),
    Description: ({ why }) => why,
  },
  table: ['Category', 'DisplayName', 'Result', 'LabOrigin'],
});

/** Categories of Windows that guides often name, and for which the simulation has no tests. */
const WITHOUT_TESTS = ['Hyper-V Configuration', 'Storage Spaces Direct', 'Cluster Configuration'];

const has = (test: Named, name: string) => [test.category, test.name].map(nameKey).includes(nameKey(name));
const isUnknown = (name: string): boolean => !ALL.some((test) => has(test, name));

/** Returns a predicate for the tests whose name or category is among `names`. */
const oneOf = (names: readonly string[]): ((test: Named) => boolean) => {
  const unknown = names.find(
    (name) => isUnknown(name) && !WITHOUT_TESTS.map(nameKey).includes(nameKey(name)),
  );
  if (unknown !== undefined)
    throw new NotSimulated(
      `The test or category '${unknown}' is not simulated. Run Test-Cluster -List to see the simulated tests.`,
    );
  return (test) => names.some((name) => has(test, name));
};

const testsOf = async (
  call: ClusterCall,
  args: ClusterScope & { Node: readonly string[] | undefined },
): Promise<Test[]> => {
  const c = call.context;
  const hosts = await Promise.all((args.Node ?? []).map((name) => hostNamed(c, name)));
  if (hosts.length > 0 && hosts.every(({ cluster }) => cluster === null))
    return (await c.read('clusterProposal', { query: { node: hosts.map(({ id }) => id) } })).validation.tests;
  const members = hosts.filter(({ cluster }) => cluster !== null);
  if (members.some(({ cluster }) => cluster !== members[0].cluster))
    throw new NotSimulated('-Node with nodes of different clusters is not simulated.');
  const { id, name, nodes } = await c.record(
    await clusterIn(call, members.length > 0 ? { Cluster: members[0].name } : args),
  );
  if (members.length > 0 && members.length < nodes.length)
    await call.warning(`All nodes of ${name} are tested.`);
  const newcomer = hosts.flatMap((host) => (host.cluster === null ? host.id : []));
  if (newcomer.length > 0)
    await call.warning('With a host that is not a node yet, the tests of Cluster Configuration are not run.');
  const query = newcomer.length > 0 ? { newcomer } : {};
  return (await c.read('validation', { params: { cluster: id }, query })).tests;
};

export const testCluster = cmdlet({
  name: 'Test-Cluster',
  module: MODULE,
  summary: 'Validates a cluster or stand-alone hosts, and writes a warning for each finding.',
  example: 'Test-Cluster | Where-Object Result -ne Success',
  parameters: {
    Node: { type: 'string', list: true, position: 0, completes: 'hosts' },
    Include: { type: 'string', list: true, help: 'Only these tests or categories.' },
    Ignore: { type: 'string', list: true, help: 'Not these tests or categories.' },
    List: { type: 'switch', help: 'Lists the tests instead of running them.' },
    ReportName: ignored('string', 'No report file is written.'),
    Force,
    Cluster,
    InputObject: piped(),
  },
  outputs: [RESULT, TEST_INFO],
  check: ({ Include = [], Ignore = [] }) => void oneOf([...Include, ...Ignore]),
  run: async (args, call) => {
    const [isIncluded, isIgnored] = [oneOf(args.Include ?? VALIDATION_CATEGORIES), oneOf(args.Ignore ?? [])];
    const isWanted = (test: Named) => isIncluded(test) && !isIgnored(test);
    if (args.List) return ALL.filter(isWanted).map((test) => TEST_INFO.of(test));
    for (const name of args.Include?.filter(isUnknown) ?? [])
      await call.warning(`The tests of ${name} are not simulated, and were not run.`);
    const tests = (await testsOf(call, args)).filter(isWanted);
    for (const { name, origin, findings } of tests)
      for (const { level, text } of findings)
        if (level !== 'Note')
          await call.warning(`${name}${origin === 'Windows' ? '' : ` (only in ${origin})`}: ${text}`);
    return tests.map((test) => RESULT.of(test));
  },
});
