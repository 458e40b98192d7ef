/** Applies a fix from Risks, a new import or answers to the open datacenter. A fix starts it again; the others keep its history. */
import type { Answers } from '../inventory-facts/model/fact.ts';
import { hasRealNames } from '../../simulation/domain/import/real-names.ts';
import { isTried, type FixCandidate } from '../../simulation/domain/replay/applied-change.ts';
import { type ImportInput, SUGGESTED } from '../import/inventory/review.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import { askFacts } from '../options/worker/client.ts';
import type { applyFix } from '../risks/worker/applied/apply-fix.ts';
import type { reimported } from '../risks/worker/applied/reimported.ts';
import type { History } from '../../simulation/what-if/history.ts';
import { changedName } from '../../console/datacenters/version-name.ts';
import type { DatacenterFiles } from '../../console/datacenters/datacenter-files.ts';
import type { DesignChanges } from '../../console/datacenters/design-changes.ts';
import { ownActions } from '../../console/datacenters/my-datacenters.ts';
import { importOf } from './kept-import.ts';
import { askTable } from '../risks/worker/table/client.ts';

export type AppliedChanges = DesignChanges & {
  /** Applies a fix, and returns the new run. Rejects with the reason if nothing was changed. */
  apply: (trial: FixCandidate) => Promise<{ run: number }>;
  /** Like `apply`, for the datacenter file of a new import, which takes over the applied changes and the actions. */
  reimport: (file: Blob, input: ImportInput) => Promise<{ run: number }>;
  /** Like `apply`, for answers to the facts of an import. */
  answer: (answers: Answers) => Promise<{ run: number }>;
};

const leftOutText = ([first, ...more]: readonly string[]): string | undefined =>
  first &&
  `Left out of the new import${more.length > 0 ? `, with ${formatQuantity(more.length, 'more step')}` : ''}: ${first} Undo returns to the earlier import.`;

const STARTED_AGAIN =
  'The changed datacenter starts again with your settings. Undo brings back the earlier one with its history.';

export const createAppliedChanges = (files: DatacenterFiles): AppliedChanges => {
  const change = (
    make: (
      history: History,
      state: { version: number },
    ) => Promise<ReturnType<typeof applyFix | typeof reimported>>,
    rename: (name: string) => string,
    input?: ImportInput,
  ) =>
    files.designs.change(async ({ scenario, past }) => {
      const made = await make({ ...past, state: null, scenario }, past.state!);
      if ('reason' in made) throw new Error(made.reason);
      return {
        scenario: {
          ...made.scenario,
          name: rename(scenario.name),
          ...(hasRealNames(scenario) && { realNames: true }),
        },
        past: {
          version: past.version,
          build: past.build,
          exact: true,
          at: made.at,
          actions: made.actions,
          shown: '',
          state: null,
        },
        notice:
          made.at === 0 && made.actions.length === 0 && ownActions(past) > 0
            ? STARTED_AGAIN
            : leftOutText(made.leftOut),
      };
    }, input);

  return {
    ...files.designs,
    apply: (trial) =>
      change(
        (history, state) => askTable('applyFix', [history, state, trial]),
        (name) => (isTried(trial) ? changedName(name) : name),
      ),
    reimport: async (file, input) => {
      const [read, before] = await Promise.all([askFiles('read', [file]), importOf(files)]);
      if (!read.ok) throw new Error(read.problems[0].reason);
      const isRetitled = input.choices.title !== (before?.choices ?? SUGGESTED).title;
      return change(
        (history) => askTable('reimported', [history, read.scenario]),
        (name) => (isRetitled ? read.scenario.name : name),
        input,
      );
    },
    answer: async (answers) => {
      const kept = (await importOf(files)) ?? undefined;
      const choices = kept && { ...kept.choices, answers: { ...kept.choices.answers, ...answers } };
      return change(
        (history) => askFacts('withAnswers', [history, answers, kept]),
        (name) => name,
        kept && choices && { ...kept, choices },
      );
    },
  };
};
