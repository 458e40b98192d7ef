/** Wherever two runs are compared, the words do not depend on how long they were played, and agree with the console. */
import { expect, it } from 'vitest';
import type { Change } from '../../simulation/domain/replay/changes.ts';
import { SIDES } from '../../simulation/domain/replay/comparison.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { restoreEngine } from '../../simulation/engine/engine.ts';
import { datacenter } from '../../simulation/engine/testing/datacenters.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import {
  differenceOf,
  outcomeDowntime,
  resultSentence,
  savingText,
  stillDownText,
  savingVerdictOf,
} from '../../console/features/compare/result-text.ts';
import { compareRuns, type ComparedRuns } from '../../simulation/what-if/compare.ts';
import type { History } from '../../simulation/what-if/history.ts';
import { proveChanges } from '../../simulation/what-if/prove.ts';
import { buildReport } from '../../simulation/what-if/report/report.ts';
import { headless } from '../../simulation/what-if/testing/headless.ts';
import { finished, historyOf, randomHistory } from '../../simulation/what-if/testing/histories.ts';
import { applySideFrame } from '../../console/store/compare/comparison-player.ts';
import { createDatacenterStore } from '../../console/store/datacenter-store.ts';
import { downtimeIn } from '../../console/view-models/outages/machine-outages.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { sampleSize } from '../sample-size.ts';

const KINDS = ['witness', 'noWitness', 'oneMoreNode', 'moreMemory'] as const;
const CHANGES: Change[] = [...KINDS.map((kind) => ({ kind, name: 'CLUSTER1' })), { kind: 'serverCore' }];

/** Some nodes of a small cluster fail within a few minutes, and are not repaired. */
const failuresOf = (seed: string) => {
  const dice = diceOf(seed);
  const nodes = 2 + dice.below(3);
  const quorumModel = dice.pick(['NM', 'NDM'] as const);
  const scenario: Scenario = { ...datacenter({ nodes, vmsPerNode: 1 + dice.below(3), quorumModel }), seed };
  const orders = Array.from({ length: 1 + dice.below(nodes - 1) }, (_, place) => ({
    at: (1 + place * 90 + dice.below(90)) * SECOND,
    do: 'injectFault' as const,
    fault: dice.pick(['nodePowerLoss', 'nodePowerLoss', 'partition'] as const),
    host: `NODE${nodes - place}`,
  }));
  return (until: SimMs) => historyOf(scenario, orders, until);
};

const ofCompare = (history: History, change: Change): string[] => {
  const compared = finished(compareRuns(history, change, history.at));
  if ('reason' in compared) return [];
  const { comparison } = compared;
  const rows = comparison.differences.map(
    (row) =>
      `${row.name} ${outcomeDowntime(row.left)} ${outcomeDowntime(row.right)} ${differenceOf(row)?.text}`,
  );
  // Load follows the time of day and never settles, so how slow machines are is a reading of the last instant.
  const sentence = resultSentence(comparison, 'Then').replace(/ Also, .* times slower\.$/, '');
  const verdict = comparison.verdict.sentence.endsWith('too slow at the end.')
    ? []
    : [comparison.verdict.sentence];
  return [...verdict, sentence, stillDownText(comparison) || '', ...rows];
};

const sentencesOf = (history: History): string[] => {
  const found = finished(buildReport(history));
  const proofs = found.machines
    .toSorted((a, b) => a.vm.localeCompare(b.vm))
    .slice(-1)
    .flatMap(({ vm, firstDownAt: from, lastBackAt: to }) =>
      finished(proveChanges(history, { id: vm, vm, causedAt: from, from, to }, CHANGES)),
    );
  return [
    ...CHANGES.flatMap((change) => ofCompare(history, change)),
    ...proofs.map((proof) =>
      'reason' in proof ? proof.reason : `${savingVerdictOf(proof).text}: ${savingText(proof)}`,
    ),
  ];
};

it('given random failures that have settled, when both runs are played longer, then no sentence changes', () => {
  const said = Array.from({ length: sampleSize(8, 200) }, (_, number) => {
    const seed = `settled/${number}`;
    const until = failuresOf(seed);
    const sentences = sentencesOf(until(30 * MINUTE));
    expect.soft(sentencesOf(until(HOUR + 7 * SECOND)), seed).toEqual(sentences);
    return sentences;
  }).join('\n');
  for (const kind of [/still down at the end/, /machine (stays|does not stay) down/, /less downtime/])
    expect(said).toMatch(kind);
});

it('given random histories, then at any instant a side of Compare has the downtime that the console had', () => {
  for (let number = 0; number < sampleSize(1, 100); number += 1) {
    const seed = `side/${number}`;
    const { history, file } = randomHistory(seed);
    const { replays } = finished(compareRuns(history, history, history.at)) as ComparedRuns;
    const dice = diceOf(seed);
    const side = dice.pick(SIDES);
    const store = createDatacenterStore();
    for (let step = 0; step < 5; step += 1) {
      const at = dice.below(history.at);
      applySideFrame(
        store,
        structuredClone(finished(replays[side].frameAt(at, { mode: 'paused', speed: 1, reached: 0 }))),
      );
      const expected = downtimeIn(consoleOf(restoreEngine(headless({ ...file, untilMs: at }))).state());
      expect.soft(downtimeIn(store.getState()), `${seed} at ${at}`).toEqual(expected);
    }
  }
});
