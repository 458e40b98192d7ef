/** Plays the table for the setup of the window's datacenter. Risks, the runbooks and the Report share one run, which pauses while none is shown. */
import { useEffect, useEffectEvent } from 'react';
import { useStore as useValueOf } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { setupWithout } from '../../../../console/api-hooks/basis.ts';
import { useCurrentAnswer } from '../../../../console/api-hooks/use-current.ts';
import type { DatacenterStore } from '../../../../console/store/datacenter-store.ts';
import { useDatacenter, useStore } from '../../../../console/store/hooks.tsx';
import type { DraftWriter } from '../../../../console/store/window/typed-drafts.ts';
import { Audience } from '../../../../lib/browser/audience.ts';
import {
  blockingMs,
  RUNBOOK_COMMAND,
  RUNBOOK_FAILURES,
} from '../../../../simulation/domain/failures/runbook.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { RiskTable, TableJob } from '../../model/table/table.ts';
import type { Watch } from '../../../../lib/watch.ts';

type Run = {
  key: string;
  stop: AbortController;
  table: RiskTable | null;
  picture: DatacenterStore | null;
  error: string | null;
};

export type TableSource = {
  readSetup: () => Promise<Scenario>;
  /** `onPicture` gets the datacenter on which the failures are played. */
  play: (
    job: TableJob,
    watch: Watch<RiskTable> & { onPicture: (store: DatacenterStore) => void },
  ) => Promise<RiskTable>;
  startDraft: () => DraftWriter;
};

/** The runbook is edited beside the table, which must not vanish with each entry. */
const SETUP = setupWithout(RUNBOOK_COMMAND);

const audience = new Audience();

const runs = new WeakMap<DatacenterStore, StoreApi<Run | null>>();

const runOf = (store: DatacenterStore): StoreApi<Run | null> => {
  if (!runs.has(store))
    runs.set(
      store,
      createStore<Run | null>(() => null),
    );
  return runs.get(store)!;
};

/** Of the user's runbook, only the blocking steps change the table. So typing a phone number plays nothing again. */
const keyOf = ({ runbook, ...setup }: Scenario): string =>
  JSON.stringify([setup, RUNBOOK_FAILURES.map((failure) => blockingMs(runbook, failure))]);

const start = (run: StoreApi<Run | null>, setup: Scenario, play: TableSource['play']): void => {
  run.getState()?.stop.abort();
  const stop = new AbortController();
  run.setState({ key: keyOf(setup), stop, table: null, picture: null, error: null }, true);
  const show = (change: Partial<Run>) => !stop.signal.aborted && run.setState(change);
  const onProgress = (table: RiskTable) => void show({ table });
  const onPicture = (picture: DatacenterStore) => void show({ picture });
  play({ setup }, { signal: stop.signal, whenSeen: audience.whenSeen, onProgress, onPicture }).then(
    onProgress,
    ({ message }: Error) => show({ table: null, error: message }),
  );
};

export const useRiskTable = ({ readSetup, play }: TableSource) => {
  const run = runOf(useStore());
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const answer = useCurrentAnswer({
    key: ['setup'],
    load: readSetup,
    enabled: !isRedacted,
    isCostly: true,
    basis: SETUP,
  });
  const setup = answer.data;
  const key = setup && keyOf(setup);
  const last = useValueOf(run);
  const startIfNew = useEffectEvent(() => {
    if (setup && run.getState()?.key !== key) start(run, setup, play);
  });
  useEffect(() => audience.join(), []);
  useEffect(() => startIfNew(), [key]);
  const current = last?.key === key ? last : null;
  return {
    isRedacted,
    setup,
    table: current?.table ?? null,
    picture: current?.picture ?? null,
    error: answer.error?.detail ?? current?.error ?? null,
    retry: () => (setup ? start(run, setup, play) : answer.retry()),
  };
};

export type TableRun = ReturnType<typeof useRiskTable>;
