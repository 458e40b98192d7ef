/** The four choices of New datacenter: each opens, and its forecast is what the Overview then shows. */
import { expect, it } from 'vitest';
import { frameOfDraft, forecastOfDraft } from '../../simulation/what-if/draft.ts';
import { approximateTimeText } from '../../simulation/domain/diagnosis/wording.ts';
import {
  newDesignOf,
  NEW_DESIGNS,
  toDesign,
  toSize,
  whyNotDesign,
} from '../../simulation/domain/new-datacenter/designs.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { MAX_IN_MIX, typicalMix } from '../../simulation/domain/new-datacenter/mix.ts';
import { INITIAL_ANSWERS, withAnswer } from '../../simulation/domain/new-datacenter/sizing.ts';
import { FIRST_VALUES, withChange, type FormValues } from '../../simulation/domain/new-datacenter/values.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { OS_KEYS } from '../../simulation/domain/versions/cluster-os.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { kill } from '../../simulation/engine/testing/run.ts';
import { firstHostToFail } from '../../console/features/overview/overview-band.tsx';
import { readFileText } from '../../simulation/scenario/file-text.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { applySideFrame } from '../../console/store/compare/comparison-player.ts';
import { createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { forecastText } from '../../console/view-models/forecasts/datacenter-forecast-text.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { sampleSize } from '../sample-size.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => `new-datacenter-${i}`);

/** Returns the values after each of twelve changes of the four choices. */
const walk = (dice: Dice, max: { hosts: number; machines: number }): FormValues[] => {
  let answers = INITIAL_ANSWERS;
  return Array.from({ length: 12 }, () => {
    const { values } = answers;
    const change = dice.pick([
      toDesign(dice.pick(NEW_DESIGNS.filter((it) => !whyNotDesign(it, values))), values),
      toSize(values, { hosts: 2 + dice.below(max.hosts - 1) }),
      toSize(values, { os: dice.pick(OS_KEYS) }),
      { machines: typicalMix(dice.below(max.machines + 1)) },
    ]);
    answers = withAnswer(answers, change);
    return answers.values;
  });
};

const forecastOf = (values: FormValues) => {
  const [text, store] = [JSON.stringify(newDatacenterFileOf(values)), createDatacenterStore()];
  applySideFrame(store, frameOfDraft(text));
  return forecastText(forecastOfDraft(text), store.getState(), true);
};

it.each(seeds(sampleSize(2, 150)))(
  'given any choices (%s), then the design is possible and the file opens',
  (seed) => {
    for (const values of walk(diceOf(seed), { hosts: 64, machines: MAX_IN_MIX })) {
      expect(whyNotDesign(newDesignOf(values)!, values)).toBeUndefined();
      const read = readFileText(JSON.stringify(newDatacenterFileOf(values)));
      expect(read.ok ? [] : read.problems.slice(0, 1)).toEqual([]);
    }
  },
);

it.each(seeds(sampleSize(2, 60)))(
  'given any choices (%s), when the first button of the Overview is pressed, then the forecast comes true',
  (seed) => {
    const values = walk(diceOf(seed), { hosts: 6, machines: 30 }).findLast(
      (it) => it.machines['sql-server'] > 0,
    )!;
    const { sentence, detail } = forecastOf(values);
    const read = parseScenario(newDatacenterFileOf(values));
    if (!read.ok) throw new Error(read.problems[0].reason);
    const { engine, state } = consoleOf(createEngine(read.scenario));
    const { nodes } = answer(engine, 'tolerance', { cluster: 'cluster:1' })!;
    const { name } = firstHostToFail({ getState: state } as never)!;
    kill(engine, name);
    // Stops at the end of the first incident: the morning's load can later slow an old array, also without a failure.
    const incidentNow = () => answer(engine, 'businessImpact', {}).incident;
    while (!incidentNow()?.to && engine.world.now < 15 * MINUTE) engine.runUntil(engine.world.now + MINUTE);
    const incident = incidentNow();
    const outcome = incident
      ? `works again after about ${approximateTimeText(incident.ms)}`
      : 'keeps working';
    expect(sentence).toBe(`If ${name} fails, everyone ${outcome}.`);
    expect(detail).toMatch(new RegExp(`^The cluster can lose (at least )?${nodes} nodes?\\.$`));
  },
);

const { machines } = FIRST_VALUES;

// A host keeps 1 GB for itself, and an Exchange server takes 8 GB and 88 MB.
it.each<[Partial<FormValues>[], RegExp]>([
  [[{ hosts: 2 }, { quorum: 'NM' }], /^Losing HVNODE0\d would stop the cluster\.$/],
  [
    [{ memoryGB: 16, machines: { ...machines, exchange: 3 } }],
    /^Losing HVNODE0\d would leave \d\svirtual machines? down\.$/,
  ],
  [[{ memoryGB: 8, machines: { ...machines, exchange: 1 } }], /^No host has room for VM-EX01\.$/],
  [
    [{ os: '2025' }, { memoryGB: 1_024, machines: typicalMix(210) }],
    /^Without HVNODE0\d, the cluster is short of memory\.$/,
  ],
])('given a shortage (%#), then it is the headline', (changes, sentence) => {
  expect(forecastOf(changes.reduce(withChange, FIRST_VALUES))).toMatchObject({
    sentence: expect.stringMatching(sentence) as unknown,
    isWarning: true,
  });
});
