/** The record has what the ending shows, also for an exercise that an earlier version stored. */
import { render } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createDatacenterStore } from '../../../console/store/datacenter-store.ts';
import { DatacenterProvider } from '../../../console/store/hooks.tsx';
import { randomCompany } from '../../../plan/risks/worker/table/testing/random-company.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { endingOf } from '../model/ending.ts';
import { newTabletop, type Tabletop, type TabletopStep } from '../model/tabletop.ts';
import { ATTACK, FIRE, WHOLESALER } from '../testing/wholesaler.ts';
import { RoomPlays } from '../worker/plays.ts';
import { stepOf } from '../worker/steps.ts';
import { createTabletopTasks } from '../worker/tasks.ts';
import { EndingBoard } from './ending.tsx';
import { RecordPages } from './record.tsx';

const textsOf = (step: TabletopStep, tabletop: Tabletop) => {
  const ending = endingOf(step, tabletop.deadlineHours);
  const board = render(
    <EndingBoard {...{ ending, step }} keeping={{ of: () => null, problem: undefined }} />,
  ).container;
  const record = render(
    <DatacenterProvider store={createDatacenterStore()}>
      <RecordPages {...{ step, tabletop }} change={() => {}} isStored />
    </DatacenterProvider>,
  ).container.textContent;
  const figures = board.querySelectorAll(
    'h2, section b, [aria-label=Decisions] tbody :is(b, span, td:nth-child(2)), [data-tone=warning]',
  );
  const shown = [
    ending.headline,
    ...Object.values(ending.costs),
    ...Array.from(figures, (it) => it.textContent),
  ];
  return { record, shown: shown.flatMap((text) => text?.trim().split(/, (?=loses)/) ?? []) };
};

const CASES = [
  ['ransomware at the wholesaler', WHOLESALER, ATTACK],
  ['a fire at the wholesaler', WHOLESALER, FIRE],
  ...Array.from(
    { length: sampleSize(1, 20) },
    (_, i) => [`company record ${i}`, randomCompany(`record ${i}`), ATTACK] as const,
  ),
] as const;

it.each(CASES)(
  'given %s and random answers, then the record has every figure of the ending',
  (name, setup, strike) => {
    const plays = new RoomPlays(setup, strike);
    const dice = diceOf(name);
    const tabletop = newTabletop({ name, strike, isSample: false, heldAt: '2027-01-10T12:00:00Z' });
    let step = stepOf(plays, tabletop);
    for (; step.question; step = stepOf(plays, tabletop))
      tabletop.answers[step.question.id] = dice.pick(step.question.answers).id;
    const { record, shown } = textsOf(step, tabletop);
    expect(shown.length).toBeGreaterThan(4);
    expect(shown.filter((text) => !record.includes(text))).toEqual([]);
  },
);

it('given a stored exercise of format 1, then its record has all answers, notes and actions', () => {
  const { about, file } = JSON.parse(readFileSync('released/tabletop-1/wholesaler.json', 'utf8')) as {
    about: Tabletop;
    file: object;
  };
  const step = createTabletopTasks().step({ ...about, key: '', file: JSON.stringify(file) }) as TabletopStep;
  expect(step.question).toBeNull();
  const { record } = textsOf(step, about);
  for (const text of [
    'When a manager agrees, 2 h.',
    'Files.',
    '<b>Nobody</b> has the number.',
    'Print the phone listOfficeFebruary 1, 2027',
  ])
    expect(record).toContain(text);
});
