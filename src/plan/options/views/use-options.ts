/** Compares the options of the window's datacenter. The page and the proposal share the runs. */
import { useMemo } from 'react';
import type { FindQuestions, Inquiry } from '../model/questions/inquiry.ts';
import type { GiveAnswers } from '../../inventory-facts/views/use-answering.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Watch } from '../../../lib/watch.ts';
import type { Suggestions, OwnOptions } from '../model/option.ts';
import { SharedRun, type RunRequest, useSharedRun } from '../../components/shared-run.ts';
import { playKeyOf, useSetup } from '../../risks/views/table/use-table.ts';
import { type OptionComparison, bestIn, compareOptions } from '../model/comparison.ts';
import { useClient } from '../../../console/api-hooks/client.tsx';
import { fetchJob } from '../../risks/views/fetch-job.ts';
import { useEntries } from '../../bill/views/use-entries.ts';
import type { ProposalEntries } from '../../../simulation/domain/targets/proposal.ts';
import { useDatacenter } from '../../../console/store/hooks.tsx';
import { pricesIn } from '../../bill/model/entries.ts';

export type AnsweringTools = { findQuestions: FindQuestions; giveAnswers: GiveAnswers };

export type OptionsSource = Pick<AnsweringTools, 'findQuestions'> & {
  readSetup: () => Promise<Scenario>;
  suggest: (setup: Scenario, watch: Watch<Suggestions>) => Promise<Suggestions>;
  playOwn: (setup: Scenario, watch: Watch<OwnOptions>) => Promise<OwnOptions>;
};

type Asking = { share: number; inquiry?: Inquiry | null };

const SUGGESTIONS = new SharedRun<Suggestions>();
const OWN = new SharedRun<OwnOptions>();
const INQUIRY = new SharedRun<Asking>();

const NONE: OwnOptions = { options: [], unfit: [] };

/** A typed price changes no result, so the columns stay while the search looks for cheaper ones. */
const keysOf = (setup: Scenario) => {
  const [played, prices, own] = [
    playKeyOf(setup),
    JSON.stringify(pricesIn(setup.proposal)),
    JSON.stringify(setup.options),
  ];
  return {
    suggestions: { key: played + prices, subject: played },
    own: { key: played + own + prices, subject: played + own },
    inquiry: played + own + JSON.stringify([setup.proposal?.unitPrices, setup.proposal?.ownLines]),
  };
};

const useInquiry = (find: FindQuestions, key: string | undefined, now: OptionComparison | null) => {
  const { apiFetch, view } = useClient();
  // An answer that confirms an assumption can leave the setup as it is, but opens it anew.
  const opened = useDatacenter(({ datacenter }) => datacenter?.run);
  const work: RunRequest<Asking>['work'] = async ({ onProgress, ...watch }) => {
    const job = await fetchJob({ apiFetch, view });
    return {
      share: 1,
      inquiry: await find({ job, now: now! }, { ...watch, onProgress: (share) => onProgress?.({ share }) }),
    };
  };
  const isWanted = key !== undefined && now?.isImported === true && bestIn(now) !== null;
  const run = useSharedRun(INQUIRY, isWanted ? { key: `${opened} ${key}`, work } : undefined);
  return {
    ...run,
    inquiry: run.value?.inquiry ?? undefined,
    share: isWanted && !run.isOver && !run.error ? (run.value?.share ?? 0) : null,
  };
};

const useTables = (setup: Scenario | undefined, { suggest, playOwn }: OptionsSource) => {
  const keys = useMemo(() => setup && keysOf(setup), [setup]);
  const suggested = useSharedRun(
    SUGGESTIONS,
    setup && { ...keys!.suggestions, work: (watch) => suggest(setup, watch) },
  );
  const own = useSharedRun(OWN, setup?.options && { ...keys!.own, work: (watch) => playOwn(setup, watch) });
  const { earlier, value } = suggested;
  const isOwnOver = setup?.options === undefined || own.isOver;
  const table = useMemo(() => {
    const last = earlier ?? value;
    return last && (earlier || !isOwnOver ? { ...last, isDecided: false } : last);
  }, [earlier, value, isOwnOver]);
  return {
    table,
    own: setup?.options ? (own.value ?? own.earlier) : NONE,
    inquiryKey: suggested.isOver && isOwnOver ? keys?.inquiry : undefined,
    progress: value?.progress ?? 0,
    runs: [suggested, own],
  };
};

/** Nothing runs during a drill that hides its faults. */
export const useOptionsRun = (source: OptionsSource) => {
  const { data: setup, withdrawn, isRedacted, ...answer } = useSetup(source.readSetup);
  const entries = useEntries((setup ?? withdrawn)?.proposal);
  const { table, own, inquiryKey, progress, runs } = useTables(setup, source);
  const typed = JSON.stringify(entries.entries);
  const compared = useMemo(
    () => table && compareOptions(table, own, JSON.parse(typed) as ProposalEntries),
    [table, own, typed],
  );
  const asking = useInquiry(source.findQuestions, inquiryKey, compared);
  const { inquiry, share } = asking;
  const failed = [...runs, asking].find(({ error }) => error !== null);
  const error = answer.error?.detail ?? failed?.error ?? null;
  return {
    isRedacted,
    setup,
    /** The setup, or while it is read again the one before. Only for controls, which must keep their places. */
    lastSetup: setup ?? withdrawn,
    entries,
    comparison: useMemo(() => compared && { ...compared, inquiry }, [compared, inquiry]),
    /** Null once all columns are played. */
    progress: inquiryKey === undefined && !isRedacted && error === null ? progress : null,
    /** From 0 to 1 while the answers to an import's questions are being tried. */
    answersTried: share,
    isComplete: inquiryKey !== undefined && share === null && error === null,
    error,
    retry: failed?.retry ?? answer.retry,
  };
};

export type OptionsRun = ReturnType<typeof useOptionsRun>;
