import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { ClientProvider } from '../../../console/api-hooks/client.tsx';
import type { Analysis, FindRisks } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import type { RequestPrices } from '../model/prices.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { kill } from '../../../simulation/engine/testing/run.ts';
import { LIVE } from '../../../simulation/protocol/frames.ts';
import { savedAtStart, savedOf } from '../worker/job.ts';
import { pricesOf } from '../worker/prices.ts';
import { analyze } from '../worker/testing/analyze.ts';
import { textTableOf } from '../../../console/ui/grid/grid-table.ts';
import { csvOf } from '../../../console/ui/grid/spreadsheet-text.ts';
import { openConsole } from '../../../console/features/faults/testing/console.tsx';
import type { FixCallbacks } from './applying.tsx';
import { riskListOf } from './csv.ts';
import type { Watch } from '../../../lib/watch.ts';
import { RisksView } from './risks-view.tsx';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { once } from '../../../testing/once.ts';
import { tableOf } from '../worker/table/testing/tables.ts';
import { startDraft } from '../../../console/datacenters/drafts.ts';

afterEach(cleanup);

/** Three nodes without a witness: any one may fail, and no two. */
const SHAPE = { nodes: 3, vmsPerNode: 1, quorumModel: 'NM' } as const;
const SETUP: Scenario = { ...datacenter(SHAPE), assumptions: [{ topic: 'witness' }] };
const saved = savedAtStart(SETUP);
const ANALYSIS = analyze({ saved });

/** Returns the console, and a function that shows the view in it. */
const opened = (
  find: FindRisks,
  apply?: FixCallbacks['apply'],
  askPrices: RequestPrices = async (question) => pricesOf(question),
) => {
  const console = openConsole(SHAPE);
  const apiFetch = async (path: string) =>
    Response.json(
      path.startsWith('/cost/targets')
        ? answer(console.engine, 'targets', {})
        : savedOf(datacenter(SHAPE), console.engine.world, []),
    );
  const view = (
    <ClientProvider client={{ apiFetch, view: LIVE, run: 1 }}>
      <RisksView
        find={find}
        goTo={() => {}}
        {...(apply && {
          changes: {
            apply,
            saveOption: async () => {},
            takeBack: async () => {},
            canTakeBack: async () => true,
          },
        })}
        onReport={() => {}}
        facts={null}
        onImport={() => {}}
        askPrices={askPrices}
        source={{
          readSetup: async () => SETUP,
          play: async () => once('table of the view', () => tableOf(SETUP)),
          startDraft,
        }}
        tab={null}
        onTab={() => {}}
        onSetup={() => {}}
        onAgenda={() => {}}

        drawWatched={() => null}
        drawFigures={() => null}
        validation={null}
        map={() => null}
        dialog={({ failure }) => <p>Watching {failure.subject}</p>}
      />
    </ClientProvider>
  );
  return { ...console, showView: () => console.render(view) };
};

const unfold = async (name: RegExp) => fireEvent.click(await screen.findByRole('button', { name }));

const press = (...keys: string[]) => {
  for (const key of keys) fireEvent.keyDown(document.activeElement!, { key });
};

it('given a result, then each verdict has its words and caveats, and the keys lead to a cell and play it', async () => {
  opened(async () => ANALYSIS).showView();
  await screen.findByRole('heading', { name: /^CLUSTER1 survives the loss of a host/ });
  await unfold(/^All \d+/);
  expect(screen.getByLabelText('Watch it: Loss of NODE1').closest('tr')!.textContent).toMatch(
    /Recovers \(on assumptions\)VM01 is down for/,
  );
  const grid = screen.getByRole('grid', { name: /^One host in maintenance/ });
  const stops = grid.querySelectorAll<HTMLElement>('[tabindex="0"]');
  expect(stops).toHaveLength(1);
  act(() => stops[0].focus());
  press('ArrowDown', 'ArrowDown', 'ArrowDown', 'Home');
  expect(document.activeElement).toBe(
    within(grid).getByLabelText('Loss of NODE1 while NODE3 is in maintenance: Stays down, 3 down'),
  );
  press('Enter');
  screen.getByText('Watching NODE1 while NODE3 is in maintenance');
  expect(screen.getAllByLabelText(/^Loss of NODE1 and NODE2: Stays down/)).toHaveLength(2);
});

it('given a question and a remedy, when each is chosen, then its change is applied', async () => {
  const trials: FixCandidate[] = [];
  opened(
    async () => ANALYSIS,
    async (candidate) => ({ run: trials.push(candidate) + 100 }),
  ).showView();
  await unfold(/^Checked and assumed/);
  fireEvent.click(await screen.findByLabelText('No: Does the cluster have a working witness?'));
  await expect.poll(() => trials.length).toBe(1);
  expect(trials[0].fixes).toEqual([{ kind: 'answer', assumption: { topic: 'witness' }, isYes: false }]);
  await unfold(/^All \d+/);
  await expect.poll(() => screen.getAllByLabelText(/^Apply this change/)[0].ariaDisabled).not.toBe('true');
  fireEvent.click(screen.getAllByLabelText(/^Apply this change/)[0]);
  await expect
    .poll(() => trials[1])
    .toEqual(ANALYSIS.weakPoints.find(({ remedy }) => remedy?.found)!.remedy!.found);
});

it('given a fix that is being applied, then the bar says so', async () => {
  const { promise, resolve } = Promise.withResolvers<object>();
  opened(
    async () => ANALYSIS,
    () => promise,
  ).showView();
  await unfold(/^Checked and assumed/);
  fireEvent.click(await screen.findByLabelText('No: Does the cluster have a working witness?'));
  await screen.findByText('Changing the datacenter…');
  resolve({ run: 101 });
  await expect.poll(() => screen.queryByText('Changing the datacenter…')).toBeNull();
});

it('given hosts that each leave other machines down, then the names are those of the worst case', async () => {
  const full = datacenter({ nodes: 3, vmsPerNode: 3, ramMB: 4_096, hostRamMB: 16_384 });
  const analysis = analyze({ saved: savedAtStart(full), singlesOnly: true });
  opened(async () => analysis).showView();
  await unfold(/^All \d+/);
  const title = await screen.findByRole('heading', { name: 'Loss of NODE1, NODE2 or NODE3' });
  expect(title.nextElementSibling!.textContent).toMatch(
    /^3\svirtual machines stay down .*\.VM\d+, VM\d+ and VM\d+$/,
  );
});

it('given a run that has paused in another view, when it is canceled, then its cells stay until they are outdated', async () => {
  const cells = ANALYSIS.cells.map((cell, place) => (place === 0 ? cell : null));
  const begun: Analysis = { ...ANALYSIS, cells, weakPoints: [], isComplete: false };
  let [runs, watch]: [number, Watch<Analysis>] = [0, {}];
  const { showView, engine, show } = opened((_, given) => {
    const { onProgress, signal } = (watch = given);
    runs += 1;
    onProgress!(begun);
    return new Promise((resolve) => signal!.addEventListener('abort', () => resolve(begun)));
  });
  const { unmount } = showView();
  await screen.findByRole('button', { name: /^All \d+/ });
  const seen = await watch.whenSeen!();
  unmount();
  await expect.poll(() => seen.aborted).toBe(true);
  showView();
  expect((await watch.whenSeen!()).aborted).toBe(false);
  fireEvent.click(await screen.findByRole('button', { name: 'More' }));
  fireEvent.click(await screen.findByRole('menuitem', { name: 'Cancel' }));
  await unfold(/^All \d+/);
  await screen.findByText(/then canceled/);
  expect([runs, screen.queryByText(/has changed since/)]).toEqual([1, null]);
  kill(engine, 'NODE2');
  show();
  fireEvent.click(screen.getByRole('button', { name: 'Analyze it again' }));
  await screen.findByRole('progressbar');
  expect([runs, screen.queryByText(/has changed since/)]).toEqual([2, null]);
});

it('given a dead path that an import found, when it begins after the analysis, then only a further fault outdates that', async () => {
  const evidence = [{ topic: 'dead-path' as const, cluster: 'CLUSTER1', hosts: ['NODE1'], count: 1 }];
  const { showView, engine, show } = opened(async () => ({
    ...ANALYSIS,
    imported: { ...ANALYSIS.imported!, evidence },
  }));
  showView();
  await unfold(/^All \d+/);
  expect(
    engine.order('injectFault', { fault: { kind: 'storagePathLoss', host: 'host:1', path: 'active' } }).ok,
  ).toBe(true);
  engine.runUntil(60_000);
  show();
  expect(screen.queryByText(/has changed since/)).toBeNull();
  kill(engine, 'NODE2');
  show();
  screen.getByText(/has changed since/);
  screen.getByText('This analysis is outdated');
  expect(screen.queryByText(/failures played/)).toBeNull();
});

it('given prices that fail, then a fix says why, and gets its price when it is tried again', async () => {
  let isBroken = true;
  const ask: RequestPrices = async (question) => {
    if (isBroken) throw new Error('The worker ran out of memory.');
    return pricesOf(question);
  };
  opened(async () => ANALYSIS, undefined, ask).showView();
  await unfold(/^All \d+/);
  await screen.findAllByText('The worker ran out of memory.');
  isBroken = false;
  fireEvent.click(screen.getAllByRole('button', { name: 'Try again' })[0]);
  await screen.findAllByText(/^(Costs|Nothing to buy)/);
  expect(screen.queryByText('The price could not be calculated.')).toBeNull();
});

it('given a large cluster, then a calculated pair has another sign than a played one, and the legend has both', async () => {
  const analysis = analyze({
    saved: savedAtStart(datacenter({ nodes: 9, vmsPerNode: 1, quorumModel: 'NM' })),
  });
  const place = analysis.cases.findIndex(({ kind }) => kind === 'pair');
  const cells = analysis.cells.with(place, { ...analysis.cells[place]!, isCalculated: true });
  opened(async () => ({ ...analysis, cells })).showView();
  await unfold(/^All \d+/);
  const signOf = (pair: RegExp) => screen.getAllByLabelText(pair)[0].textContent;
  expect([signOf(/^Loss of NODE1 and NODE2: /), signOf(/^Loss of NODE1 and NODE3: /)]).toEqual(['=', '•']);
  screen.getByText('Recovers: calculated, not played');
});

it('given a drill with hidden faults, then nothing is played until it is finished; an error then says why', async () => {
  const { showView, show } = opened(() => Promise.reject(new Error('The worker ran out of memory.')));
  show({ isRedacted: true });
  showView();
  screen.getByText('Hidden until the drill is finished');
  show();
  await unfold(/^All failures/);
  await screen.findByText('The worker ran out of memory.');
  expect(screen.getByRole('button', { name: 'Find the weak points' })).toBeDefined();
});

it('given names that a spreadsheet would run or convert, then the CSV file keeps them as text, with a line for each failure', () => {
  const renamed = JSON.stringify(ANALYSIS).replaceAll('NODE1', '=cmd').replaceAll('VM01', '1E5');
  const table = textTableOf(riskListOf('Lab', JSON.parse(renamed) as Analysis));
  expect(table).toHaveLength(1 + ANALYSIS.cases.length);
  expect(csvOf(table)).toMatch(
    /\r\nHost,'=cmd,\w+,Recovers,1,0,\d+,1E5 is down for .*,We made assumptions about the witness/,
  );
  expect(table.flat().filter((text) => /^[=+@-]/.test(text))).toEqual([]);
});
