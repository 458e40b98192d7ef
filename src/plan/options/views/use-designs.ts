/**
 * Recommends a design for the datacenter that the window shows. Cost, Risks and the decision paper share one simulation
 * run of the designs, which pauses while none of them is shown. Targets and the hourly cost are applied afterward, and start no
 * run.
 */
import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useSyncExternalStore } from 'react';
import type { OwnMoney } from '../../../simulation/domain/business-figures/money.ts';
import { recommend, type Requirements } from '../model/recommend.ts';
import type { DesignTable, PlayDesigns } from '../model/table.ts';
import type { FindQuestions } from '../model/questions/inquiry.ts';
import type { RisksJob } from '../../risks/model/analysis.ts';
import { Audience } from '../../../lib/browser/audience.ts';
import type { DatacenterState, DatacenterStore } from '../../../console/store/datacenter-store.ts';
import { useDatacenter, useStoreToSubscribe } from '../../../console/store/hooks.tsx';
import { DESIGN, stampOf, useIsCurrent, type Stamp } from '../../../console/api-hooks/basis.ts';
import { useClient } from '../../../console/api-hooks/client.tsx';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import { useInquiry } from './use-inquiry.ts';
import { fetchJob } from '../../risks/views/fetch-job.ts';

type Action = { name: string; args: object };

/**
 * Whether an action needs no new run. If virtual machines have fixed amounts, outage costs do not scale with the hourly
 * cost.
 */
const isAppliedAfterwards = (
  { name, args }: Action,
  { money }: { version: number; money?: OwnMoney },
): boolean =>
  name === 'setTargets' ||
  (name === 'configureMoney' && Object.keys(args).join() === 'costOfWorkingHour' && !money?.perHour);

/** Returns a key for the inputs of a design table. Unlike a query's scope, it survives undoing a target. */
const inputsOf = ({ saved }: RisksJob, { datacenter, tables }: DatacenterState): string =>
  JSON.stringify([
    datacenter?.run,
    [tables.hosts.size, tables.vms.size, tables.clusters.size, tables.luns.size],
    (saved.actions as Action[]).filter((action) => !isAppliedAfterwards(action, saved.state)),
  ]);

type DesignRequest = { job: RisksJob; inputs: string; datacenter: number | undefined; stamp: Stamp };

/** `table` is null without virtual machines. */
type Played = DesignRequest & { table?: DesignTable | null; error?: Error; isOver: boolean };

const CANCELED = new Error('You canceled the comparison.');

class SharedRun {
  readonly audience = new Audience();
  readonly #listeners = new Set<() => void>();
  #played: Played | undefined;
  #last: { asked: DesignRequest; running: AbortController } | undefined;

  readonly read = () => this.#played;

  readonly subscribe = (listener: () => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  /** Starts a run if the inputs have changed. The previous table stays until the first new prices arrive. */
  start(asked: DesignRequest, play: PlayDesigns, store: DatacenterStore): void {
    if (this.#last?.asked.inputs !== asked.inputs) void this.#play(asked, play, store);
  }

  /** The next `start` begins again. */
  cancel(): void {
    if (!this.#last) return;
    const { asked, running } = this.#last;
    running.abort();
    this.#last = undefined;
    this.#show({ ...asked, error: CANCELED, isOver: true });
  }

  #show(played: Played | undefined): void {
    this.#played = played;
    for (const listener of this.#listeners) listener();
  }

  async #play(asked: DesignRequest, play: PlayDesigns, store: DatacenterStore): Promise<void> {
    this.#last?.running.abort();
    const running = new AbortController();
    this.#last = { asked, running };
    if (this.#played?.error) this.#show(undefined);
    const show = (result: Omit<Played, keyof DesignRequest>) => {
      if (!running.signal.aborted) this.#show({ ...asked, ...result });
    };
    const unsubscribe = store.subscribe((now) => now.datacenter?.run !== asked.datacenter && running.abort());
    try {
      const { whenSeen } = this.audience;
      const onProgress = (table: DesignTable) => show({ table, isOver: false });
      show({ table: await play(asked.job, { onProgress, whenSeen, signal: running.signal }), isOver: true });
    } catch (error) {
      if (!running.signal.aborted) this.#last = undefined;
      show({ error: error as Error, isOver: true });
    } finally {
      unsubscribe();
    }
  }
}

const runs = new WeakMap<DatacenterStore, SharedRun>();
const runOf = (store: DatacenterStore): SharedRun =>
  runs.get(store) ?? runs.set(store, new SharedRun()).get(store)!;

const usePlayed = (play: PlayDesigns, enabled: boolean) => {
  const { apiFetch, view, scope } = useClient();
  const store = useStoreToSubscribe();
  const datacenter = useDatacenter((state) => state.datacenter?.run);
  const design = useDatacenter(DESIGN);
  const {
    data: asked,
    error,
    refetch,
  } = useQuery<DesignRequest>({
    queryKey: [scope, 'designs', design],
    queryFn: async ({ signal }) => {
      const stamp = stampOf(DESIGN, store.getState());
      const job = await fetchJob({ apiFetch, view }, signal);
      return { job, datacenter, stamp, inputs: inputsOf(job, store.getState()) };
    },
    enabled,
    staleTime: 'static',
    gcTime: 0,
    structuralSharing: false,
  });
  const run = runOf(store);
  useEffect(() => (enabled ? run.audience.join() : undefined), [run, enabled]);
  useEffect(() => {
    if (asked) run.start(asked, play, store);
  }, [run, asked, play, store]);
  const last = useSyncExternalStore(run.subscribe, run.read);
  const played = enabled && last?.datacenter === datacenter ? last : undefined;
  const isCurrent = useIsCurrent(played?.stamp);
  return {
    played,
    error: error ?? played?.error ?? null,
    isBusy: enabled && !error && !(played?.isOver && played.inputs === asked?.inputs),
    // Once the datacenter has been read again, its inputs tell whether the change matters.
    isOutdated: asked ? played?.inputs !== asked.inputs : !isCurrent,
    cancel: () => run.cancel(),
    refetch,
  };
};

type DesignsOptions = {
  /** Nothing is simulated until there are targets. */
  onlyWithTargets?: boolean;
  /** Without it, the recommendation for an import has no `inquiry`, and cannot be signed. */
  findQuestions?: FindQuestions;
};

/** Returns what to ask about, once an import with targets has its first prices. */
const askedAbout = (played: Played | undefined, present: Requirements | undefined) => {
  if (!played?.table?.designs[0].clusters || !present?.targets) return undefined;
  const { targets, alreadyOwned, keepsStorage, keepsPlatform } = present;
  return {
    job: played.job,
    inputs: played.inputs,
    requirements: { targets, alreadyOwned, keepsStorage, keepsPlatform },
  };
};

/** Nothing runs during a drill that hides its faults. */
export const useDesigns = (play: PlayDesigns, { onlyWithTargets, findQuestions }: DesignsOptions = {}) => {
  const [targetsAnswer, figures] = [useAnswer('targets'), useAnswer('money')];
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const present = targetsAnswer.data;
  const {
    played,
    isBusy: isPlaying,
    isOutdated,
    error,
    refetch,
    cancel,
  } = usePlayed(play, !isRedacted && (!onlyWithTargets || Boolean(present?.targets)));
  const last = played?.table;
  // An outdated table stays visible, but recommends nothing.
  const table = useMemo(
    () => (last && isOutdated ? { ...last, played: 0, isListed: false, isComplete: false } : last),
    [last, isOutdated],
  );
  const asking = useInquiry(findQuestions, isOutdated ? undefined : askedAbout(played, present));
  const { inquiry } = asking;
  const decision = useMemo(
    () =>
      table && present
        ? { ...recommend(table, present), inquiry: table.isComplete ? inquiry : undefined }
        : undefined,
    [table, present, inquiry],
  );
  const isBusy = isPlaying || asking.progress !== null;
  return {
    ...present,
    decision,
    /** The datacenter as it was simulated. */
    job: played?.job,
    money: figures.data,
    isRedacted,
    isEmpty: table === null,
    isBusy,
    /** From 0 to 1 while the answers to an import's questions are being tried. */
    answersTried: asking.progress,
    isCurrent:
      !isBusy && [targetsAnswer, figures].every((it) => !it.isOutdated && Boolean(it.data ?? it.error)),
    error: [targetsAnswer.error, figures.error, error].find(Boolean) ?? asking.error,
    cancel,
    retry: () => {
      targetsAnswer.retry();
      figures.retry();
      asking.retry();
      void refetch();
    },
  };
};

export type Designs = ReturnType<typeof useDesigns>;
