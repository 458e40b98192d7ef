/** A trainer records the recovery from each disaster of the wholesaler, and the editor checks its services. */
import { describe, expect, it } from 'vitest';
import type { RunbookStrike } from '../../simulation/domain/failures/strike.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { playDisaster } from '../../simulation/engine/answers/recovery/play-disaster.ts';
import { courseOf } from '../../simulation/replay/play/failures/course.ts';
import { scenarioFor } from '../../simulation/replay/play/failures/stage.ts';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { attemptOf, judge } from '../drill/judge.ts';
import { proveDrill } from '../drill/prove.ts';
import { drillFrom } from '../drill/testing/drills.ts';
import { checkText, NEW_DRAFT, type RecordedDraft } from '../model/draft.ts';
import { neutralDrill } from './neutral-drill.ts';
import { proposeChecks } from './propose.ts';
import { recordDraft, type RecordedHistory } from './record.ts';
import { tryDraft } from './try-draft.ts';

/** Its services get names of their own, because neutral names keep those that every company has. */
const WHOLESALER = JSON.parse(
  JSON.stringify(productDatacenter('wholesaler')).replaceAll(/"(Files|Directory)"/g, '"Our $1"'),
) as Scenario;

const draftOf = (history: RecordedHistory, takeoverMs: number): RecordedDraft => {
  const recording = recordDraft(history, { at: takeoverMs, actions: 1 });
  const draft = { ...NEW_DRAFT, recording, title: 'Ours', story: 'A story.', task: 'A task.' };
  return { ...draft, checks: proposeChecks(draft) };
};

/** The trainer takes the steps of the recovery plan, and does not wait for the last one to end. */
const recorded = (strike: RunbookStrike) => {
  const { world, failsAt, orders, steps } = courseOf(WHOLESALER, strike);
  const strikes = orders.find((it) => it.name === 'injectFault')!;
  const actions = [strikes, ...steps] as RecordedHistory['actions'];
  const scenario = scenarioFor(WHOLESALER, strike.failure);
  return {
    draft: draftOf({ scenario, actions, at: actions.at(-1)!.at }, failsAt),
    outcome: playDisaster(world, strikes.args.fault),
  };
};

describe.each<RunbookStrike>([
  { failure: 'site', subject: 'Server room' },
  { failure: 'array', subject: WHOLESALER.arrays[0].name },
])('given a recorded recovery from the failure $failure', (strike) => {
  const { draft, outcome } = recorded(strike);

  it('then each service that comes back has checks with the figures of Risks', () => {
    const back = 'services' in outcome ? outcome.services.filter(({ downtimeMs }) => downtimeMs) : [];
    expect(back).not.toEqual([]);
    expect(
      draft.checks.flatMap(({ service, figure }) => (service ? [[service, figure?.reached]] : [])),
    ).toEqual(
      back.flatMap(({ name, downtimeMs, lostWorkMs }) => [
        [name, undefined],
        [name, downtimeMs],
        [name, lostWorkMs],
      ]),
    );
  });

  it('then the solution scores 100, doing nothing fails, and a late start loses points for the first service', () => {
    const { problems, scores, file } = tryDraft(draft);
    expect([problems, scores!.solution.score, scores!.idle.passed]).toEqual([[], 100, false]);
    const drill = drillFrom(file);
    expect(drill.disaster).toMatchObject({ failure: strike.failure });
    const late = drill.variants[0].solution.map((move) => ({ ...move, at: move.at + HOUR }));
    const text = checkText(draft.checks.find(({ figure }) => figure?.field === 'downtime')!);
    const row = judge(drill, attemptOf(drill, 0, late, [])).rows.find((one) => one.text === text)!;
    expect(row.points).toBeLessThan(row.of);
  });

  it('then its copy with neutral names has no name of a service, and still holds', () => {
    const { file } = neutralDrill(tryDraft(draft).file);
    const { checks } = drillFrom(file);
    const names = draft.checks.flatMap(({ service }) => service ?? []);
    expect(names.filter((name) => JSON.stringify(checks).includes(name))).toEqual([]);
    expect(proveDrill(drillFrom(file)).untrue).toEqual([]);
  });
});

it('given a crashed application, then only the services that need it are offered, and a ticked one scores', () => {
  const scenario = scenarioFor(WHOLESALER, 'host');
  const vm = Object.values(createEngine(scenario).world.vms).find(({ name }) => name === 'FILE')!.id;
  const actions: RecordedHistory['actions'] = [
    { at: 0, name: 'injectFault', args: { fault: { kind: 'appCrash', vm } } },
    { at: MINUTE, name: 'healEverything', args: {} },
  ];
  const draft = draftOf({ scenario, actions, at: 2 * MINUTE }, MINUTE);
  const offered = draft.checks.filter(({ service }) => service);
  expect(offered.map((check) => [checkText(check), check.isOn])).toEqual([
    ['The service Our Files is available', false],
    [expect.stringMatching(/^Our Files is down for \d+ min at most$/), false],
    ['Our Files loses no work', false],
  ]);
  const { problems, scores } = tryDraft({ ...draft, checks: offered.map((it) => ({ ...it, isOn: true })) });
  expect([problems, scores!.solution.score, scores!.idle.score]).toEqual([[], 100, 0]);
});
