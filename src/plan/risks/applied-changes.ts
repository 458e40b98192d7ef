/**
 * Applies a fix from Risks to the open datacenter, and reverts it. No action can change hardware, so the changed design
 * is opened with the same history, in the same entry of My datacenters. Undo reopens the earlier design.
 */
import type { Answers } from '../inventory-facts/model/fact.ts';
import { hasRealNames } from '../../simulation/domain/import/real-names.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { isTried, type FixCandidate } from './model/analysis.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import type { LinkError } from '../../simulation/protocol/messages.ts';
import type { ImportInput } from '../import/inventory/review.ts';
import { formatQuantity } from '../../lib/format/format.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import { askCost, askFacts } from '../cost/worker/client.ts';
import type { applyFix } from '../cost/worker/applied/answer.ts';
import type { reimported } from './worker/applied/reimported.ts';
import type { History } from '../../simulation/what-if/history.ts';
import { writeStored } from '../../console/ui/stored.ts';
import { appliedKey, readApplied } from '../../console/datacenters/lazy-files.ts';
import { ownActions, valueOrThrow, type MyDatacenters } from '../../console/datacenters/my-datacenters.ts';
import { changedName } from '../../console/datacenters/version-name.ts';

export type AppliedChanges = {
  /** Applies a fix, and returns the new run. Rejects with the reason if nothing was changed. */
  apply: (trial: FixCandidate) => Promise<{ run: number }>;
  /** Like `apply`, for the datacenter file of a new import, which takes over the applied changes and the actions. */
  reimport: (file: Blob, input: ImportInput) => Promise<{ run: number }>;
  /** Like `apply`, for answers to the facts of an import. */
  answer: (answers: Answers) => Promise<{ run: number }>;
  /** Opens a design from Cost as a separate datacenter. */
  open: (design: Scenario) => Promise<{ run: number }>;
  /** Reverts the last change, even if the user has acted since. */
  takeBack: () => Promise<{ run: number }>;
  canTakeBack: () => Promise<boolean>;
  /** Reverts the last change for Undo. Returns null unless that change is the last thing the user did. */
  undo: () => Promise<{ run: number } | null>;
};

const IN_EXERCISE = 'A lesson or a drill cannot be changed. Leave it first.';
const NOT_SAVED_MESSAGE =
  'This browser cannot store the open datacenter, so the change could not be undone. Use File, Change this datacenter.';

const leftOutText = ([first, ...more]: readonly string[]): string | undefined =>
  first &&
  `Left out of the new import${more.length > 0 ? `, with ${formatQuantity(more.length, 'more step')}` : ''}: ${first} Undo returns to the earlier import.`;

export const createAppliedChanges = (link: Link, mine: MyDatacenters, base: URL): AppliedChanges => {
  const present = async () => valueOrThrow(await link.ask('saved', { withState: false }));
  const stepsOf = (run: number) => {
    const noted = readApplied(base);
    return noted?.run === run ? noted.steps : [];
  };
  const note = async (steps: ReturnType<typeof stepsOf>) => {
    const { run } = (await present()).open;
    writeStored(appliedKey(base), { run, steps });
    return { run };
  };
  const back = (steps: ReturnType<typeof stepsOf>, opened: { ok: true } | LinkError) => {
    if (!opened.ok) throw new Error(opened.message);
    return note(steps.slice(0, -1));
  };
  const change = async (
    make: (history: History) => Promise<ReturnType<typeof applyFix | typeof reimported>>,
    rename: (name: string) => string,
    input?: ImportInput,
  ) => {
    const { scenario, past, open } = await present();
    if (open.isExercise) throw new Error(IN_EXERCISE);
    const made = await make({ ...past, scenario });
    if ('reason' in made) throw new Error(made.reason);
    const next = {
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
      notice: leftOutText(made.leftOut),
    };
    const opened = await mine
      .openChanged(next, input)
      .catch(() => ({ ok: false, message: NOT_SAVED_MESSAGE }) as const);
    if (!opened.ok) throw new Error(opened.message);
    return note([...stepsOf(open.run), { actions: ownActions(made) }]);
  };

  return {
    apply: (trial) =>
      change(
        (history) => askCost('applyFix', [history, trial]),
        (name) => (isTried(trial) ? changedName(name) : name),
      ),
    reimport: async (file, input) => {
      const [read, before] = await Promise.all([askFiles('read', [file]), mine.imported()]);
      if (!read.ok) throw new Error(read.problems[0].reason);
      const isRetitled = input.choices.title !== before?.choices.title;
      return change(
        (history) => askCost('reimported', [history, read.scenario]),
        (name) => (isRetitled ? read.scenario.name : name),
        input,
      );
    },
    answer: async (answers) => {
      const kept = (await mine.imported()) ?? undefined;
      const choices = kept && { ...kept.choices, answers: { ...kept.choices.answers, ...answers } };
      return change(
        (history) => askFacts('withAnswers', [history, answers, kept]),
        (name) => name,
        kept && choices && { ...kept, choices },
      );
    },
    open: async (design) => {
      const { open } = await present();
      if (open.isExercise) throw new Error(IN_EXERCISE);
      return note([...stepsOf(open.run), { actions: 0, before: await mine.openBeside(design) }]);
    },
    takeBack: async () => back(stepsOf((await present()).open.run), await mine.openEarlier()),
    canTakeBack: () => mine.hasEarlier(),
    undo: async () => {
      const { past, open } = await present();
      const steps = stepsOf(open.run);
      const last = steps.at(-1);
      if (last?.actions !== ownActions(past)) return null;
      if (last.before !== undefined) return back(steps, await mine.openKept(last.before));
      return (await mine.hasEarlier()) ? back(steps, await mine.openEarlier()) : null;
    },
  };
};
