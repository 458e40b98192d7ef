/**
 * Replaces the design of the open datacenter, and takes that back. No action can change hardware, so a changed design
 * is opened in the same entry of My datacenters, and Undo reopens the earlier one.
 */
import { failureOr } from '../../lib/browser/disk-space.ts';
import type { Scenario, StoredOption } from '../../simulation/domain/scenario.ts';
import type { LinkError } from '../../simulation/protocol/messages.ts';
import type { Answer } from '../../simulation/protocol/queries.ts';
import { hasRealNames } from '../../simulation/domain/import/real-names.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import { writeStored } from '../ui/stored.ts';
import type { KeptImport } from './kept-imports.ts';
import { appliedKey, readApplied } from './lazy-files.ts';
import { ownActions, valueOrThrow, type Changed, type MyDatacenters } from './my-datacenters.ts';
import { withOption } from '../../simulation/domain/targets/options.ts';

export type DesignChanges = {
  /** Opens what `make` returns for the open datacenter, and returns the new run. Rejects if nothing was changed. */
  change: (make: (open: Answer<'saved'>) => Promise<Changed>, input?: KeptImport) => Promise<{ run: number }>;
  /** Replaces the file of the open datacenter by an edited setup, which starts at time zero. See `Changed`. */
  saveSetup: (edited: Scenario, revision?: number) => Promise<{ run: number }>;
  /** Adds an option, puts it in the place of the one it `replaces`, or with null removes that. `before` is what the user has edited it from. The history stays. */
  saveOption: (option: StoredOption | null, replaces?: string, before?: Scenario) => Promise<{ run: number }>;
  /** Opens a design as a separate datacenter. */
  open: (design: Scenario) => Promise<{ run: number }>;
  /** Reverts the last change, even if the user has acted since. */
  takeBack: () => Promise<{ run: number }>;
  canTakeBack: () => Promise<boolean>;
  /** Reverts the last change for Undo. Returns null unless that change is the last thing the user did. */
  undo: () => Promise<{ run: number } | null>;
};

const IN_EXERCISE = 'A lesson or a drill cannot be changed. Leave it first.';
const NOT_SAVED_MESSAGE =
  'This browser cannot store the open datacenter, which Undo needs, so nothing was changed. Free up disk space, or allow this site to store data, and try again.';

/** Risks says when a design departs from an import or from its listed changes, so those get a row for the edit. */
const asEdit = (before: Scenario, edited: Scenario): Scenario => {
  const { applied = [] } = edited;
  const isListed = (edited.assumptions !== undefined || applied.length > 0) && !applied.at(-1)?.edited;
  return {
    ...edited,
    // The mark can follow from the name or the assumptions, which an edit may have removed.
    ...(hasRealNames(before) && { realNames: true }),
    ...(isListed && { applied: [...applied, { repairs: false, changes: [], edited: true }] }),
  };
};

export const createDesignChanges = (link: Link, mine: MyDatacenters, base: URL): DesignChanges => {
  const present = async (withState = false) => valueOrThrow(await link.ask('saved', { withState }));
  const changeable = async (withState?: boolean) => {
    const saved = await present(withState);
    if (saved.open.isExercise) throw new Error(IN_EXERCISE);
    return saved;
  };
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

  const change: DesignChanges['change'] = async (make, input) => {
    const saved = await changeable(true);
    const next = await make(saved);
    const opened = await mine.openChanged(next, input).catch(failureOr(NOT_SAVED_MESSAGE));
    if (!opened.ok) throw new Error(opened.message);
    return note([...stepsOf(saved.open.run), { actions: ownActions(next.past) }]);
  };

  return {
    change,
    saveSetup: (edited, revision) =>
      change(async ({ scenario }) => ({
        scenario: asEdit(scenario, edited),
        past: null,
        isEntered: true,
        revision,
      })),
    saveOption: (option, replaces, before) =>
      change(async ({ scenario, past }) => {
        const stored = option && before ? { ...option, setup: asEdit(before, option.setup) } : option;
        const isReal = stored !== null && hasRealNames(stored.setup);
        return {
          scenario: { ...withOption(scenario, stored, replaces), ...(isReal && { realNames: true }) },
          past,
          ...(before && { isEntered: true }),
        };
      }),
    open: async (design) => {
      const { open } = await changeable();
      return note([...stepsOf(open.run), { actions: 0, before: await mine.openBeside(design) }]);
    },
    takeBack: async () => back(stepsOf((await present()).open.run), await mine.openEarlier()),
    canTakeBack: () => mine.hasEarlier(),
    undo: async () => {
      if (await mine.isExerciseOpen()) return null;
      const { past, open } = await present();
      const steps = stepsOf(open.run);
      const last = steps.at(-1);
      if (last?.before !== undefined)
        return last.actions === ownActions(past) ? back(steps, await mine.openKept(last.before)) : null;
      return (await mine.isJustChanged()) ? back(steps, await mine.openEarlier()) : null;
    },
  };
};
