import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { useChoice } from './use-choice.ts';

afterEach(cleanup);

type Proposed = 'A' | 'B' | null;

/** What is proposed from one drawing to the next, with what a person chooses in between. */
it.each<[string, Proposed[], chosen: 'C' | null, expected: string | null]>([
  ['nothing to propose yet', [null, null], null, null],
  ['the first proposal', [null, 'A'], null, 'A'],
  ['another proposal later', ['A', 'B'], null, 'A'],
  ['another proposal after a late one', [null, 'A', 'B'], null, 'A'],
  ['nothing to propose any more', ['A', null], null, 'A'],
  ['a choice of a person and another proposal', ['A', 'B'], 'C', 'C'],
  ['a choice of a person and nothing to propose any more', ['A', null], 'C', 'C'],
])(
  'given %s, then what was shown first or what a person chose stays',
  (_, [first, ...later], chosen, expected) => {
    const { result, rerender } = renderHook(({ proposed }) => useChoice<string>(proposed), {
      initialProps: { proposed: first },
    });
    if (chosen !== null) act(() => result.current[1](chosen));
    for (const proposed of later) rerender({ proposed });
    expect(result.current[0]).toBe(expected);
  },
);
