/**
 * The report of "Validate This Cluster": the tests of the Validate a Configuration Wizard, and best practices that the
 * wizard does not cover. Each test has a name, a category and a result; the worst result is that of the report.
 */
import type { ClusterOs } from './versions/cluster-os.ts';
import type { AnyId, ClusterId } from './ids.ts';
import type { SimMs } from './units.ts';
import { BEST_PRACTICES } from './validation/best-practices.ts';
import type { TestInfo, TestOrigin } from './validation/test-info.ts';
import {
  CLUSTER_CONFIGURATION,
  INVENTORY,
  NETWORK,
  STORAGE,
  SYSTEM_CONFIGURATION,
} from './validation/wizard-tests.ts';

const tests = {
  Inventory: INVENTORY,
  Network: NETWORK,
  Storage: STORAGE,
  'System Configuration': SYSTEM_CONFIGURATION,
  'Cluster Configuration': CLUSTER_CONFIGURATION,
  'Best practices': BEST_PRACTICES,
};

export type ValidationCategory = keyof typeof tests;
type In<C extends ValidationCategory> = keyof (typeof tests)[C];
export type ValidationTestName = { [C in ValidationCategory]: In<C> }[ValidationCategory];
/** Names of the tests that the simulation can run: those without `lacks`. */
export type RunnableTestName<C extends ValidationCategory = ValidationCategory> = {
  [K in C]: { [N in In<K>]: (typeof tests)[K][N] extends { lacks: string } ? never : N }[In<K>];
}[C];

export const VALIDATION_CATEGORIES = Object.keys(tests) as ValidationCategory[];
export const VALIDATION_TESTS: { [C in ValidationCategory]: Record<In<C>, TestInfo> } = tests;
export const VALIDATION_TEST_NAMES = Object.values(tests).flatMap((some) =>
  Object.keys(some),
) as ValidationTestName[];

/** From best to worst. The worst result of several tests is their overall result. */
export const VALIDATION_RESULTS = ['Not applicable', 'Success', 'Warning', 'Failed'] as const;
export type ValidationResult = (typeof VALIDATION_RESULTS)[number];

const rank = (result: ValidationResult): number => VALIDATION_RESULTS.indexOf(result);
export const worstResultOf = (results: readonly ValidationResult[]): ValidationResult =>
  results.reduce((a, b) => (rank(b) > rank(a) ? b : a), 'Not applicable');
/** Sorts the worst results to the top. */
export const byResult = (a: { result: ValidationResult }, b: { result: ValidationResult }): number =>
  rank(b.result) - rank(a.result);

export type ValidationFinding = {
  /** A note is for information only and does not change the result. */
  level: 'Failed' | 'Warning' | 'Note';
  /** The problem, with the names of the nodes, disks or virtual machines that have it. */
  text: string;
  /** How to correct the problem. */
  next: string;
  /** The nodes, disks, virtual machines or networks concerned. */
  about: AnyId[];
};

export type ValidationTest = {
  name: ValidationTestName;
  category: ValidationCategory;
  /** Only a test of Windows can have the result Failed. */
  origin: TestOrigin;
  /** The versions for which the test holds. */
  versions: ClusterOs[];
  result: ValidationResult;
  why: string;
  /** The outcome, or the reason why the test does not apply; null if the test has findings. */
  says: string | null;
  findings: ValidationFinding[];
};

export type ValidationReport = {
  cluster: ClusterId;
  /** The time at which the tests ran. */
  at: SimMs;
  result: ValidationResult;
  tests: ValidationTest[];
};
