/** Plays the table for the setup of the window's datacenter. Risks, the runbooks and the Report share one run, which pauses while none is shown. */
import { useMemo } from 'react';
import { setupWithout } from '../../../../console/api-hooks/basis.ts';
import { useCurrentAnswer } from '../../../../console/api-hooks/use-current.ts';
import type { DatacenterStore } from '../../../../console/store/datacenter-store.ts';
import { useDatacenter } from '../../../../console/store/hooks.tsx';
import type { DraftWriter } from '../../../../console/store/window/typed-drafts.ts';
import {
  blockingMs,
  RUNBOOK_COMMAND,
  RUNBOOK_FAILURES,
} from '../../../../simulation/domain/failures/runbook.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { RiskTable, TableJob } from '../../model/table/table.ts';
import type { Watch } from '../../../../lib/watch.ts';
import { PROPOSAL_COMMAND } from '../../../../simulation/domain/business-figures/figure-commands.ts';
import { SharedRun, type RunRequest, useSharedRun } from '../../../components/shared-run.ts';
import { pricesIn } from '../../../bill/model/entries.ts';

export type TableSource = {
  readSetup: () => Promise<Scenario>;
  /** `onPicture` gets the datacenter on which the failures are played. */
  play: (
    job: TableJob,
    watch: Watch<RiskTable> & { onPicture: (store: DatacenterStore) => void },
  ) => Promise<RiskTable>;
  startDraft: () => DraftWriter;
};

/** These are edited beside a table, which must not vanish with each entry. */
const SETUP = setupWithout(RUNBOOK_COMMAND, PROPOSAL_COMMAND);

export const useSetup = (readSetup: TableSource['readSetup']) => {
  const isRedacted = useDatacenter((state) => state.isRedacted);
  return {
    ...useCurrentAnswer({
      key: ['setup'],
      load: readSetup,
      enabled: !isRedacted,
      isCostly: true,
      basis: SETUP,
    }),
    isRedacted,
  };
};

/** Of the user's runbook, only the blocking steps change a result. So typing a phone number plays nothing again. */
export const playKeyOf = ({ runbook, options: _options, proposal, ...setup }: Scenario): string =>
  JSON.stringify([
    // The first entry in a datacenter changes the order of its fields.
    Object.entries(setup).sort(([a], [b]) => (a < b ? -1 : 1)),
    proposal?.oldHosts,
    RUNBOOK_FAILURES.map((failure) => blockingMs(runbook, failure)),
  ]);

type Shown = { table: RiskTable | null; picture: DatacenterStore | null };

const TABLE = new SharedRun<Shown>();

const playing = (setup: Scenario, play: TableSource['play']): RunRequest<Shown> => ({
  key: playKeyOf(setup) + JSON.stringify(pricesIn(setup.proposal)),
  work: async ({ onProgress, ...watch }) => {
    let shown: Shown = { table: null, picture: null };
    const show = (news: Partial<Shown>) => onProgress?.((shown = { ...shown, ...news }));
    const table = await play(
      { setup },
      { ...watch, onProgress: (next) => show({ table: next }), onPicture: (picture) => show({ picture }) },
    );
    return { ...shown, table };
  },
});

export const useRiskTable = ({ readSetup, play }: TableSource) => {
  const { data: setup, isRedacted, ...answer } = useSetup(readSetup);
  const run = useSharedRun(
    TABLE,
    useMemo(() => setup && playing(setup, play), [setup, play]),
  );
  return {
    isRedacted,
    setup,
    table: run.value?.table ?? null,
    picture: run.value?.picture ?? null,
    error: answer.error?.detail ?? run.error,
    retry: setup ? run.retry : answer.retry,
  };
};

export type TableRun = ReturnType<typeof useRiskTable>;
