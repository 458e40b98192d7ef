/**
 * Runs the analysis of the window's datacenter, and caches it per store, so that it survives a visit to
 * another view. It pauses meanwhile.
 */
import { FIGURES_COMMAND } from '../../../simulation/domain/business-figures/figure-commands.ts';
import { useEffect, useEffectEvent } from 'react';
import { useStore as useValueOf } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { call } from '../../../api/client/call.ts';
import { isCommand, situationIn, useIsCurrent } from '../../../console/api-hooks/basis.ts';
import { useClient } from '../../../console/api-hooks/client.tsx';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import type { SimEvent } from '../../../simulation/domain/events.ts';
import { figuresOfRisks } from '../../../simulation/domain/business-figures/figures.ts';
import type { OwnMoney } from '../../../simulation/domain/business-figures/money.ts';
import type { Analysis, FindRisks, RisksJob } from '../model/analysis.ts';
import type { ClusterMembers } from '../model/worst-case.ts';
import { Audience } from '../../../lib/browser/audience.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { DatacenterState, DatacenterStore } from '../../../console/store/datacenter-store.ts';
import { useDatacenter, useStore } from '../../../console/store/hooks.tsx';
import { membersOf } from './marked-map/members.ts';

type Result = { job: RisksJob; analysis: Analysis };

type CachedAnalysis = {
  /** The `run` number of the analyzed datacenter. */
  datacenter: number | undefined;
  /** Null once the analysis has ended. */
  running: AbortController | null;
  /** The clusters as they were analyzed. */
  members: readonly ClusterMembers[];
  result: Result | null;
  error: string | null;
};

/** Throttles updates, because figures that change more often cannot be read. */
const SHOW_EVERY_MS = 250;

/**
 * Whether to start automatically. A larger datacenter keeps all processors busy for a minute, which is too much for a
 * user who is only passing through.
 */
const isSmall = ({ tables }: DatacenterState): boolean => tables.hosts.size <= 24 && tables.vms.size <= 1_000;

const audience = new Audience();

const runs = new WeakMap<DatacenterStore, StoreApi<CachedAnalysis | null>>();

const runOf = (store: DatacenterStore): StoreApi<CachedAnalysis | null> =>
  runs.get(store) ??
  runs
    .set(
      store,
      createStore<CachedAnalysis | null>(() => null),
    )
    .get(store)!;

/** Counts the faults that an import injected at the datacenter's start. */
const foundIn = (analysis: Analysis | undefined): number =>
  sumOf(analysis?.imported?.evidence ?? [], ({ topic, count, hosts = [] }) =>
    topic === 'witness-failed' ? 1 : topic === 'dead-path' && count === 1 ? hosts.length : 0,
  );

/**
 * Drops the import's faults, which precede any action, and all events that they caused. An analysis already includes
 * them.
 */
const withoutFound = (events: readonly SimEvent[], found: number): SimEvent[] => {
  const first = events.filter(({ kind, at }) => kind === 'faultInjected' && at === 0).slice(0, found);
  const known = new Set<SimEvent['cause']>(first.map(({ id }) => id));
  for (const { id, cause } of events) if (known.has(cause)) known.add(id);
  return events.filter(({ id }) => !known.has(id));
};

/** Most figures change no result, so they are compared by their values. */
const stateOf = (events: readonly SimEvent[], found: number): string =>
  situationIn(
    (found > 0 ? withoutFound(events, found) : events).filter((it) => !isCommand(it, FIGURES_COMMAND)),
  );

const analyze = async (store: DatacenterStore, find: FindRisks, fetchJob: () => Promise<RisksJob>) => {
  const [shown, running] = [runOf(store), new AbortController()];
  const datacenter = store.getState().datacenter?.run;
  shown.getState()?.running?.abort();
  const members = membersOf(store.getState());
  shown.setState({ datacenter, running, members, result: null, error: null }, true);
  const show = (change: Partial<CachedAnalysis>) =>
    shown.getState()?.running === running && shown.setState(change);
  const unsubscribe = store.subscribe((now) => now.datacenter?.run !== datacenter && running.abort());
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    const job = await fetchJob();
    let latest: Analysis;
    const showLatest = () => {
      timer = undefined;
      show({ result: { job, analysis: latest } });
    };
    const onProgress = (analysis: Analysis) => {
      latest = analysis;
      timer ??= setTimeout(showLatest, SHOW_EVERY_MS);
    };
    const analysis = await find(job, { onProgress, whenSeen: audience.whenSeen, signal: running.signal });
    show({ running: null, result: analysis && { job, analysis } });
  } catch (error) {
    show({ running: null, result: null, error: (error as Error).message });
  } finally {
    clearTimeout(timer);
    unsubscribe();
  }
};

/**
 * Returns the analysis, and starts it for a small datacenter that has none yet, once it `isWanted`. A drill that hides its
 * faults gets none.
 */
export const useAnalysis = (find: FindRisks, isWanted = true) => {
  const store = useStore();
  const { apiFetch, view } = useClient();
  const datacenter = useDatacenter((state) => state.datacenter?.run);
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const startsUnasked = useDatacenter(isSmall);
  const last = useValueOf(runOf(store));
  const run = !isRedacted && last?.datacenter === datacenter ? last : null;
  const found = foundIn(run?.result?.analysis);
  const entered = useAnswer('enteredMoney').data;
  // Staleness is judged by the state that was sent, because the window may have been a few frames behind it.
  const sent = run?.result?.job.saved.state as { facts?: SimEvent[]; money?: OwnMoney } | undefined;
  const isCurrent = useIsCurrent(
    sent && { basis: (now) => stateOf(now.events, found), key: stateOf(sent.facts ?? [], found) },
  );
  const isOutdated =
    !isCurrent || Boolean(sent && entered && figuresOfRisks(entered.figures) !== figuresOfRisks(sent.money));

  const fetchJob = async (): Promise<RisksJob> => {
    const saved = await call(apiFetch, 'savedDatacenter', { query: { state: 'with' }, view });
    // The cast is needed because the API contract types a saved datacenter only as an object.
    return { saved: saved as RisksJob['saved'] };
  };
  const start = () => void analyze(store, find, fetchJob);
  const startFirst = useEffectEvent(() => {
    // The view and the Report above it may both try to start the analysis.
    if (runOf(store).getState()?.datacenter !== datacenter) start();
  });
  // Only when it becomes wanted: a view that followed each event of a failover would keep all processors busy.
  const renew = useEffectEvent(() => isOutdated && startsUnasked && start());
  useEffect(() => {
    if (isWanted) renew();
  }, [isWanted]);
  useEffect(() => audience.join(), []);
  const isMissing = run === null && !isRedacted && datacenter !== undefined && startsUnasked && isWanted;
  useEffect(() => {
    if (isMissing) startFirst();
  }, [isMissing]);

  return {
    isRedacted,
    isBegun: run !== null,
    isRunning: isMissing || (Boolean(run?.running) && !isOutdated),
    isOutdated,
    members: run?.members ?? [],
    /** Null once the datacenter has changed. */
    result: isOutdated ? null : (run?.result ?? null),
    /** The last result, even if it is outdated: for an open dialog, and to undo a fix. */
    last: run?.result ?? null,
    error: run?.error ?? null,
    start,
    cancel: () => run?.running?.abort(),
  };
};

export type AnalysisRun = ReturnType<typeof useAnalysis>;
