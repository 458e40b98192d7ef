/** Formats a validation report as text for a terminal, a ticket or a printer, with the worst results first. */
import { traceTime } from '../outages/event-text.ts';
import {
  byResult,
  VALIDATION_CATEGORIES,
  worstResultOf,
  type ValidationCategory,
  type ValidationReport,
  type ValidationResult,
  type ValidationTest,
} from '../validation.ts';
import { NOT_IN_INVENTORY, versionsText, type TestOrigin } from './test-info.ts';

export type ValidationSection = {
  category: ValidationCategory;
  result: ValidationResult;
  tests: ValidationTest[];
};

/** Groups tests by category, the worst result first. Equal results keep the order of the wizard. */
export const sectionsOf = (tests: readonly ValidationTest[]): ValidationSection[] =>
  VALIDATION_CATEGORIES.map((category) => {
    const own = tests.filter((test) => test.category === category).toSorted(byResult);
    return { category, result: worstResultOf(own.map(({ result }) => result)), tests: own };
  })
    .filter(({ tests: own }) => own.length > 0)
    .toSorted(byResult);

const COUNTED: [ValidationResult, string][] = [
  ['Failed', 'failed'],
  ['Warning', 'with warnings'],
  ['Success', 'passed'],
  ['Not applicable', 'not applicable'],
];

/** `2 failed, 1 with warnings, 34 passed, 15 not applicable`. */
export const countsText = ({ tests }: Pick<ValidationReport, 'tests'>): string =>
  COUNTED.map(([result, says]) => [tests.filter((test) => test.result === result).length, says] as const)
    .filter(([count]) => count > 0)
    .map(([count, says]) => `${count} ${says}`)
    .join(', ');

const SUMMARIES: Record<ValidationResult, string> = {
  'Not applicable': 'No test applies to this cluster at the moment.',
  Success: 'Testing has completed successfully. The configuration is suitable for clustering.',
  Warning:
    'Testing has completed. The configuration appears to be suitable for clustering. However, you should review the warnings, because each of these problems can reduce availability.',
  Failed:
    'Testing has completed. The configuration is not suitable for clustering. Correct the errors, and then run validation again.',
};

const ONLY_OURS =
  'Testing has completed. The tests of Windows found no problem, but the best practices of Failover Lab did. Review the warnings, because each of these problems can reduce availability.';

/** Returns the overall result in words like the wizard's. We use our own if only our tests warn, or an inventory lacks data. */
export const validationSummaryText = ({
  result,
  tests,
}: Pick<ValidationReport, 'result' | 'tests'>): string => {
  if (tests.some(({ says }) => says === NOT_IN_INVENTORY))
    return 'Most tests need what an inventory does not have, so this report cannot tell whether the cluster is suitable. Run Test-Cluster on the real one.';
  const isOnlyOurs = !tests.some((test) => test.origin === 'Windows' && test.result === result);
  return result === 'Warning' && isOnlyOurs ? ONLY_OURS : SUMMARIES[result];
};

const ORIGINS: Record<TestOrigin, string> = {
  Windows: 'Test of Windows',
  'Failover Lab': 'Only in Failover Lab',
};

/** `Test of Windows, from 2008 R2`. */
export const scopeText = ({ origin, versions }: Pick<ValidationTest, 'origin' | 'versions'>): string =>
  `${ORIGINS[origin]}, ${versionsText(versions)}`;

/**
 * Returns the result to display. A test with only notes passes, but shows as Note, because Success would contradict its
 * findings.
 */
export const shownResult = ({ result, findings }: ValidationTest): ValidationResult | 'Note' =>
  result === 'Success' && findings.length > 0 ? 'Note' : result;

/** Groups tests that have the same result, scope and message. A test with findings is always on its own. */
export const alike = (tests: readonly ValidationTest[]): ValidationTest[][] => [
  ...Map.groupBy(tests, (test) => `${test.result} ${scopeText(test)} ${test.says ?? test.name}`).values(),
];

const INDENT = ' '.repeat(18);

const findingLines = ({ why, findings }: ValidationTest): string[] => [
  `${INDENT}${why}`,
  ...findings.flatMap(({ level, text, next }) => [`${INDENT}${level}: ${text}`, `${INDENT}Next: ${next}`]),
];

const linesOf = (tests: readonly ValidationTest[]): string[] =>
  alike(tests).flatMap((same) => [
    `  ${shownResult(same[0]).padEnd(14)}  ${same.map(({ name }) => name).join(', ')} (${scopeText(same[0])})`,
    ...(same[0].says === null ? findingLines(same[0]) : [`${INDENT}${same[0].says}`]),
  ]);

export const validationReportText = (report: ValidationReport, cluster: string): string =>
  [
    `${cluster} at ${traceTime(report.at)}: ${report.result} (${countsText(report)})`,
    validationSummaryText(report),
    ...sectionsOf(report.tests).flatMap(({ category, result, tests }) => [
      '',
      `${category}: ${result}`,
      ...linesOf(tests),
    ]),
  ].join('\n');
