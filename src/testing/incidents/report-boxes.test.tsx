/** On random histories, the two boxes of the report say what the Overview shows beside the picture. */
import { QueryClientProvider } from '@tanstack/react-query';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { ClientProvider, createQueryClient } from '../../console/api-hooks/client.tsx';
import { RunActionProvider } from '../../console/api-hooks/run-action.tsx';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { News } from '../../console/features/overview/news.tsx';
import { readPresentStatus } from '../../console/features/overview/present.ts';
import { ShowPlanProvider } from '../../console/features/overview/show-plan.tsx';
import { LIVE } from '../../simulation/protocol/frames.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import { apiFetchOf } from './drawn-incident.tsx';
import { datacenterOf, DATACENTERS, MOVES, Play } from '../actions/gestures.ts';
import { sampleSize } from '../sample-size.ts';

afterEach(cleanup);

type Observation = Awaited<ReturnType<Play['look']>>;

const nothing = () => {};

const drawNews = (look: Observation) =>
  render(
    <DatacenterProvider store={look.store}>
      <QueryClientProvider client={createQueryClient()}>
        <ClientProvider client={{ apiFetch: apiFetchOf(look), view: LIVE, run: 1 }}>
          <RunActionProvider onProblem={nothing}>
            <ShowPlanProvider>
              <News
                goTo={nothing}
                onTab={nothing}
                onFaults={nothing}
                onResume={nothing}
                onBuild={nothing}
                onImport={nothing}
                onCompare={nothing}
              />
            </ShowPlanProvider>
          </RunActionProvider>
        </ClientProvider>
      </QueryClientProvider>
    </DatacenterProvider>,
  );

const textsOf = (selector: string) =>
  Array.from(document.querySelectorAll(selector), ({ textContent }) => textContent);

/** A row of the plan as the report writes it, with its time in brackets. */
const stepOf = ({ children: [step, when] }: Element) =>
  when?.matches('.ui-quiet')
    ? `${step.firstChild?.textContent} (${when.textContent})`
    : step.firstChild?.textContent;

const stepsShown = () => Array.from(document.querySelectorAll('.overview-plan li'), stepOf);

const open = (name: RegExp) => {
  const button = screen.queryByText(name, { selector: 'button:not([aria-expanded=true])' });
  if (button && !screen.queryByRole('dialog')) fireEvent.click(button);
};

/** Returns the number of lines that were compared. */
const checkBoxes = async (look: Observation, where: string): Promise<number> => {
  const { problems, prospect, steps, outlook } = await readPresentStatus(look.store, apiFetchOf(look));
  drawNews(look);
  await waitFor(
    () => {
      expect(document.querySelector('[aria-busy=true]')).toBeNull();
      open(/^\d+ ((more|other) problem|note)s?$/);
      expect(textsOf('li.overview-problem > .overview-text').toSorted(), `in ${where}`).toEqual(
        problems.map(({ text, reason }) => text + reason).toSorted(),
      );
      expect(document.body.textContent, `in ${where}`).toContain(prospect);
      open(/^Show the steps…$/);
      const listed = steps.map(({ text }) => text);
      expect(stepsShown(), `in ${where}`).toEqual(listed);
      if (listed.length > 0) expect(document.body.textContent, `in ${where}`).toContain(outlook);
    },
    { timeout: 30_000 },
  );
  cleanup();
  return problems.length + steps.length;
};

it('given random histories, then the report lists the problems, the prospect and the steps of the Overview', async () => {
  let lines = 0;
  for (let number = 0; number < sampleSize(6, 200); number += 1) {
    const seed = `report-boxes-${number}`;
    const dice = diceOf(`${seed}/moves`);
    const play = new Play(seed, datacenterOf(DATACENTERS[number % DATACENTERS.length], seed));
    await play.reload();
    for (let step = 1; step <= 12; step += 1) {
      await play[dice.pick([...MOVES, 'wait'] as const)]();
      if (step % 4 === 0) lines += await checkBoxes(await play.look(), `${seed}, after step ${step}`);
    }
  }
  expect(lines).toBeGreaterThan(10);
});
