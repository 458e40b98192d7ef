/** What the console says of the wait for an isolated node or for storage: forecast, outage bar, and advice. */
import { expect, it } from 'vitest';
import { outageStepsOf } from '../../simulation/domain/outages/outage-steps.ts';
import { runToCompletion } from '../../lib/slices.ts';
import { forecastAction } from '../../simulation/engine/answers/forecast/actions.ts';
import { nameIn } from '../../simulation/engine/checks/names.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { outages, why } from '../../simulation/engine/answers/outage-list.ts';
import { adviceFor } from '../../console/view-models/advice/advice.ts';
import { powerLossText } from '../../console/view-models/forecasts/forecast-text.ts';
import { questionFile, QUESTIONS } from '../../learn/questions/questions.ts';
import { tablesOf } from '../../powershell/view-script/testing/tables-of.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

const scenarioOf = (id: string) => scenarioIn(questionFile(QUESTIONS.find((one) => one.id === id)!));

const textsOf = (id: string) => {
  const scenario = scenarioOf(id);
  const engine = createEngine(scenario);
  for (const order of scenario.orders) {
    engine.runUntil(order.at);
    runTimedAction(engine, order);
  }
  engine.runUntil(scenario.untilMs);
  const { world } = engine;
  const [listed] = runToCompletion(outages(world, {})).outages;
  const answer = why(world, listed)!;
  const [outage, vm, events] = [answer.outage!, world.vms[listed.vm], allEvents(world.history)];
  return {
    steps: outageStepsOf(vm, outage, events).map(({ label }) => label),
    advice: adviceFor({ ...answer, outage }, { vm, tables: tablesOf(world), events }).join(' '),
  };
};

it('given a node of 2022, when it is about to be killed, then the forecast names the wait', () => {
  const { world } = createEngine(scenarioOf('four-minutes'));
  const forecast = runToCompletion(forecastAction(world, { action: 'nodePowerLoss', host: 'host:2' }));
  expect(powerLossText(forecast, world.hosts['host:2'], nameIn(world))).toMatch(
    /the cluster waits 4\smin for NODE2 to come back/,
  );
});

it('given a dead node of 2022, then the wait is a step of the outage, and the advice says what is unsure', () => {
  const { steps, advice } = textsOf('four-minutes');
  expect(steps.slice(0, 3)).toEqual(['Detection', 'Unmonitored', 'Disk']);
  expect(advice).toMatch(/waits 4\smin for an isolated node.* A shorter resiliency period.* Unsure: /);
});

it('given storage that stayed away, then the pause is a step of the outage, and the advice names its timeout', () => {
  const { steps, advice } = textsOf('storage-timeout');
  expect(steps.slice(0, 3)).toEqual(['Frozen', 'Paused-Critical', 'Down']);
  expect(advice).toMatch(/waited 30\smin for its storage and was then turned off/);
});
