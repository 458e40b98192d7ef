/** Types and builders for the test cases of refused actions. */
import type { RefusalCode } from '../../../simulation/domain/refusals.ts';
import type { Change } from '../../../simulation/scenario/testing/small-file.ts';

/** An action as in a file, but `at` is optional: setup actions default to one second, the refused action to one minute. */
export type FileAction = { at?: string; do: string; [field: string]: unknown };

export type RefusedActionCase = {
  given: string;
  /** Changes to the datacenter in `file.ts`. */
  changes: Change[];
  before: FileAction[];
  order: FileAction;
  /** The expected refusal code and field. */
  says: string;
  /** The file parser rejects the action too, so it bypasses the parser, as an API request could. */
  pastReader: boolean;
};

type More = { changes?: Change[]; before?: FileAction[]; pastReader?: boolean };

export const refused = (
  given: string,
  order: FileAction,
  says: `${RefusalCode} ${string}`,
  { changes = [], before = [], pastReader = false }: More = {},
): RefusedActionCase => ({ given, order, says, changes, before, pastReader });

export const fault = (kind: string, on: Record<string, unknown>, at?: string): FileAction => ({
  ...(at !== undefined && { at }),
  do: 'injectFault',
  fault: kind,
  ...on,
});

/** Upgrades the cluster to 2008 R2. */
export const R2: Change = ['clusters[0].os', '2008R2'];

export const ALONE_IS_OFF: Change[] = [
  ['hosts[3].power', 'off'],
  ['vms[2].state', 'off'],
];
