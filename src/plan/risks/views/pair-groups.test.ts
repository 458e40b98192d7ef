import { expect, it } from 'vitest';
import type { FailureCase, CaseCell } from '../model/analysis.ts';
import { pairGroupsOf } from './pair-groups.ts';
import { squaresOf } from './squares.ts';

const HOSTS = ['A', 'B', 'C', 'D', 'E', 'F'];
const cases = HOSTS.flatMap((first, i) =>
  HOSTS.slice(i + 1).map((second): FailureCase => ({
    kind: 'pair',
    subject: `${first} and ${second}`,
    hosts: [first, second],
    cluster: 'C1',
    faults: [],
  })),
);

/** `down`: how many machines stay down after the loss of a pair. Without any, one is back after a minute. */
const groupsWith = (down: (pair: string) => number) => {
  const cells = cases.map(({ hosts }) => {
    const count = down(hosts.join(''));
    const machines = Array.from({ length: count || 1 }, (_, i) => ({
      name: `VM${i}`,
      downtimeMs: count > 0 ? null : 60_000,
      isHighlyAvailable: true,
    }));
    return { verdict: count > 0 ? 'down' : 'recovers', machines, applications: [] } as unknown as CaseCell;
  });
  return pairGroupsOf(squaresOf(cases, 'pair')[0], { cases, cells });
};

it('given six hosts of which any two may fail, then paper has one line for their 15 pairs', () => {
  expect(groupsWith(() => 0)).toEqual([
    { heading: 'Recovers: all 15 cases.', worst: 'Worst case: Loss of A and B (1 min).', pairs: [] },
  ]);
});

it('given one host whose loss with any other but one leaves machines down, then exactly these pairs are named', () => {
  const [down, rest] = groupsWith((pair) => (pair === 'AC' ? 3 : Number(pair[0] === 'A' && pair !== 'AF')));
  expect(down).toEqual({
    heading: 'Stays down: 4 of 15 cases.',
    worst: 'Worst case: Loss of A and C (3 down).',
    pairs: ['A: lost together with any other host except F.', 'B, C, D and E: lost together with A.'],
  });
  expect(rest).toMatchObject({ heading: 'Recovers: 11 of 15 cases.', pairs: [] });
});
