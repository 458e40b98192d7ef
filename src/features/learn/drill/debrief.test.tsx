import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import type { Verdict } from '../../../domain/learn/attempt.ts';
import { Downtime } from './debrief.tsx';

afterEach(cleanup);

it.each([
  [18, 0, ['Your downtime', 'Par']],
  [0, 0, []],
  [9, 3_000, ['Your downtime']],
])(
  'given %i of 18 points for the goal and %i ms of downtime, then the figures are %j',
  (points, downtimeMs, names) => {
    const verdict = { rows: [{ kind: 'goal', points, of: 18 }], downtimeMs, parMs: 12_000 } as Verdict;
    const { container } = render(<Downtime verdict={verdict} format={3} />);
    expect([...container.querySelectorAll('dt')].map(({ textContent }) => textContent)).toEqual(names);
  },
);
