import { globSync, readFileSync } from 'node:fs';
import { act, cleanup, waitFor } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, expect, it } from 'vitest';
import type { ApiFetch } from '../../api/client/call.ts';
import { Checking } from '../../app/checking.tsx';
import { ClientProvider } from '../../console/api-hooks/client.tsx';
import { useFilm } from '../../console/api-hooks/film.ts';
import * as forecasts from '../../console/api-hooks/forecasts.ts';
import { useRatings } from '../../console/api-hooks/placement.ts';
import { useRecoveryPlan } from '../../console/api-hooks/recovery.ts';
import { useCurrentAnswer } from '../../console/api-hooks/use-current.ts';
import { HostChooser } from '../../console/components/placement/host-chooser.tsx';
import { Proofs, type ProofsProps } from '../../console/features/compare/proofs.tsx';
import { useTolerated } from '../../console/features/overview/use-tolerated.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { WaysOut } from '../../console/features/overview/ways-out.tsx';
import { WhatToDo } from '../../console/features/overview/what-to-do.tsx';
import { WhyPane } from '../../console/features/why/why-pane.tsx';
import { useVerdict } from '../../console/ui/menus/checked.ts';
import { ALL_IS_WELL } from '../../console/view-models/headline/problem-rows.ts';
import { useRiskTable, type TableSource } from '../../plan/risks/views/table/use-table.ts';
import type { FindRisks } from '../../plan/risks/model/analysis.ts';
import { useAnalysis } from '../../plan/risks/views/use-analysis.ts';
import { savedOf } from '../../plan/risks/worker/job.ts';
import type { PlayYears } from '../../plan/years/model/forecast.ts';
import { useYears } from '../../plan/years/views/use-years.ts';
import { offerText } from '../../simulation/domain/forecasts/offers.ts';
import { DEFAULT_UPDATE } from '../../simulation/domain/hosts/updates.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { LIVE } from '../../simulation/protocol/frames.ts';
import { type OptionsSource, useOptionsRun } from '../../plan/options/views/use-options.ts';

afterEach(cleanup);

const SCENARIO = datacenter({
  nodes: 2,
  vmsPerNode: 1,
  quorumModel: 'NM',
  vm: () => ({ app: 'file-server' }),
});

/** While this is set, neither the API nor the pool answers. */
let hold: PromiseWithResolvers<void> | undefined;
afterEach(() => void (hold = undefined));

const held = async <T,>(answer: () => T | Promise<T>): Promise<T> => {
  await hold?.promise;
  return answer();
};

type Lab = ReturnType<typeof openConsole>;
type Kind = { view: ReactNode; promise?: RegExp; before?: (lab: Lab) => void; change?: (lab: Lab) => void };

const nothing = () => {};
const PROMISED = /promised/;

/** Draws whether a hook has an answer. The views of these hooks have nothing else to draw a promise from. */
const hook = (useShown: () => unknown): Kind => {
  const Probe = () => {
    'use no memo';
    return useShown() ? 'promised' : 'silent';
  };
  return { view: <Probe /> };
};

const pauseNode = ({ engine }: Lab) => void accepted(engine, 'pauseNode', { host: 'host:2' });
const loseArray = ({ engine, runUntil }: Lab) => {
  accepted(engine, 'injectFault', { fault: { kind: 'arrayDown', array: 'array:1' } });
  runUntil(5 * MINUTE);
};

const MOVE = { way: 'quick', moves: [{ vm: 'vm:1', to: 'host:2' }] } as const;
const CALM = { tone: 'calm', sentence: ALL_IS_WELL, detail: '' } as const;
// These tests read nothing of the pool's results.
const findRisks: FindRisks = () => held(() => ({}) as never);
const playYears: PlayYears = () => held(() => ({}) as never);
const OPTIONS = {
  readSetup: () => held(() => SCENARIO),
  suggest: () => held(() => ({ options: [] })),
} as unknown as OptionsSource;
const CONTINUITY = {
  readSetup: () => held(() => SCENARIO),
  play: () => held(() => ({})),
} as unknown as TableSource;

function Years() {
  const { run, isOutdated, start } = useYears(playYears);
  return (
    <button type="button" onClick={start}>
      {run?.outlook && !isOutdated ? 'promised' : 'silent'}
    </button>
  );
}

const ONGOING = { vm: 'VM01', from: 0, to: null } as ProofsProps['examined'];
const startProofs = () => ({ ask: () => held(() => []), close: nothing }) as never;

function Ratings() {
  return <HostChooser placement={useRatings({ vms: ['vm:1'] })} chosen="host:2" onChoose={nothing} />;
}

function Reason() {
  return useVerdict(offerText('resumeNode', 'host:2'))?.reason;
}

function Verdict() {
  return (
    <Checking>
      <Reason />
    </Checking>
  );
}

const KINDS: Record<string, Kind> = {
  'a kind that is new': hook(() => useCurrentAnswer({ key: ['new'], load: () => held(() => true) }).data),
  'Return to normal': {
    view: (
      <>
        <WaysOut />
        <WhatToDo goTo={nothing} onFaults={nothing} onResume={nothing} isQuiet />
      </>
    ),
    promise: /min more|at once|Without action|works again/,
    before: loseArray,
  },
  'the recovery plan': { ...hook(() => useRecoveryPlan().data), before: loseArray },
  'the film': { ...hook(useFilm), before: loseArray },
  'the headline': hook(() => useTolerated(CALM).sentence.startsWith('Losing')),
  'If its host fails': hook(() => forecasts.useRestarts('host:1').forecast),
  'Kill a node': hook(() => forecasts.usePowerLossForecast('host:1').forecast),
  'Break something': hook(
    () => forecasts.useFaultForecast({ action: 'arrayDown', array: 'array:1' }).forecast,
  ),
  'the form of an action': hook(() =>
    forecasts.useActionForecast({ action: 'nodePowerLoss', host: 'host:1' }),
  ),
  Migrate: hook(() => forecasts.useMigrationForecasts([MOVE])(MOVE)),
  'the plan of an update': hook(() =>
    forecasts.useUpdateForecast({ cluster: 'cluster:1', ...DEFAULT_UPDATE }),
  ),
  'the plan of an upgrade': hook(() =>
    forecasts.useUpgradeForecast({ cluster: 'cluster:1', installMinutes: 60 }),
  ),
  'Why?': {
    view: <WhyPane vm="vm:1" />,
    promise: /has never been down/,
    change: ({ engine }) =>
      void accepted(engine, 'injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:1' } }),
  },
  'the proofs of Why?': {
    view: <Proofs examined={ONGOING} changes={[]} start={startProofs} onCompare={nothing} />,
    promise: /^(?!Running)./,
    before: loseArray,
  },
  'the ratings of hosts': { view: <Ratings />, promise: /scores/ },
  'the verdict of a menu entry': {
    view: <Verdict />,
    promise: /NODE2 is Up/,
  },
  Risks: hook(() => useAnalysis(findRisks).result),
  'the table of Risks': hook(() => useRiskTable(CONTINUITY).table),
  Options: hook(() => useOptionsRun(OPTIONS).comparison),
  'Years ahead': { view: <Years /> },
};

/** Shows an answer, and then holds back all further ones. Returns a function that says whether it is still shown. */
const shown = async ({ view, promise = PROMISED, before }: Kind) => {
  const lab = openConsole(SCENARIO);
  before?.(lab);
  const saved = () => Response.json(savedOf(SCENARIO, lab.engine.world, []));
  const apiFetch: ApiFetch = (path, init) =>
    held(() => (path.includes('/datacenter/saved') ? saved() : lab.apiFetch(path, init)));
  const { container } = lab.render(
    <ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>{view}</ClientProvider>,
  );
  if (container.textContent === 'silent') act(() => container.querySelector('button')?.click());
  await waitFor(() => expect(container.textContent).toMatch(promise));
  hold = Promise.withResolvers();
  return { lab, isShown: () => promise.test(container.textContent) };
};

it.each(Object.entries(KINDS))(
  'given %s and a slow worker, then a running clock leaves the promise in sight, and a change withdraws it',
  async (_, kind) => {
    const { lab, isShown } = await shown(kind);
    lab.runUntil(lab.engine.world.now + 2 * MINUTE);
    expect(isShown()).toBe(true);
    (kind.change ?? pauseNode)(lab);
    lab.show();
    expect(isShown()).toBe(false);
  },
);

const cutPower = ({ engine, show }: Lab) => {
  accepted(engine, 'injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
  show();
};

it.each([
  ['the cluster has reacted', { ...KINDS['If its host fails'], before: cutPower }, 'playing'],
  ['the clock has jumped', KINDS['If its host fails'], 'paused'],
] as const)(
  'given a forecast and no action, when %s, then it is withdrawn until it is renewed',
  async (_, kind, mode) => {
    const { lab, isShown } = await shown(kind);
    lab.engine.runUntil(20 * MINUTE);
    lab.show({ transport: { mode, speed: 1, reached: 0 } });
    expect(isShown()).toBe(false);
    hold!.resolve();
    await waitFor(() => expect(isShown()).toBe(true));
  },
);

/** The files that load something without `useCurrentAnswer`, by why they may. */
const OWN_LOADERS = {
  'are the mechanism': ['console/api-hooks/use-current.ts'],
  'check their answer against the state, and have a row above': [
    'console/api-hooks/film.ts',
    'console/features/compare/proofs.tsx',
    'plan/risks/views/use-analysis.ts',
    'plan/years/views/use-years.ts',
  ],
  'ask anew, without the old answer, when what they are about changes': [
    'console/store/compare/use-cause-proof.ts',
    'plan/options/views/averages.tsx',
    'plan/options/views/with-averages.tsx',
  ],
  'are about a setting, a draft, the history, a dated copy or the browser': [
    'console/api-hooks/current-settings.ts',
    'console/api-hooks/history.ts',
    'console/api-hooks/one-time-answers.ts',
    'console/components/draft-preview/draft-preview.tsx',
    'console/datacenters/safekeeping.ts',
    'console/datacenters/setup-dialog.tsx',
    'console/features/compare/experiment-dialog.tsx',
    'console/features/compare/use-comparison.ts',
    'console/features/report/incident/use-report.ts',
    'console/features/time-strip/use-outline.ts',
    'plan/pages/watched-strike.tsx',
    'plan/risks/views/failure-dialog.tsx',
    'plan/options/views/import-answers.tsx',
    'plan/risks/views/fetch-job.ts',
    'plan/risks/views/remedy-dialog.tsx',
  ],
};

it('given the sources of the console and of Plan, then no new kind of answer goes around its basis', () => {
  const loaders = globSync('{console,plan}/**/*.{ts,tsx}', { cwd: 'src' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/\.test\.|\/testing\//.test(file))
    .filter((file) =>
      /\b(useQuery|useQueries|fetchQuery|useWhatIf)[(<]|'savedDatacenter'/.test(
        readFileSync(`src/${file}`, 'utf8'),
      ),
    );
  expect(loaders.toSorted()).toEqual(Object.values(OWN_LOADERS).flat().toSorted());
});
