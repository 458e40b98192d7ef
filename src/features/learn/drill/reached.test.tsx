import { cleanup, render } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import type { ShownDrill } from '../../../domain/learn/exercise.ts';
import { Reached } from './reached.tsx';

afterEach(cleanup);

it.each([
  ['met', 'Finish if you expect no more trouble.'],
  ['open', 'A limit is not kept at the moment.'],
])('given that all goals are reached, when a limit is %s, then it says "%s"', (state, says) => {
  const checks = [
    { kind: 'goal', state: 'met' },
    { kind: 'limit', state },
  ];
  const { container } = render(<Reached drill={{ checks, questions: [] } as unknown as ShownDrill} />);
  expect(container.textContent).toContain(says);
});
