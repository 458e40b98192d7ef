import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { accepted, kill } from '../../../simulation/engine/testing/run.ts';
import { onVersion } from '../../../simulation/scenario/move-to-version.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { repeated, resultOf, SameFailure } from './same-failure.tsx';

afterEach(cleanup);

it.each([
  [
    'default figures',
    {},
    ['Waiting also costs more: an employee’s hour is $45 in 2025, and was $27 in 2008.'],
  ],
  ['an own hour of work', { hourOfWork: 30 }, []],
  ['an own cost of downtime', { costOfWorkingHour: 5_000 }, []],
])(
  'given %s, when a failure is repeated on 2025, then only another rate is explained',
  async (_, figures, notes) => {
    const lab = openConsole(onVersion(productDatacenter('two-node'), '2025') as Scenario);
    if (notes.length === 0) accepted(lab.engine, 'configureMoney', figures);
    kill(lab.engine, 'NODE2');
    lab.runUntil(10 * MINUTE);
    repeated.setState({ run: 1, first: { ...resultOf(lab.store)!, os: '2008' } });
    lab.render(<SameFailure run={1} />);
    await lab.answered();
    await expect.poll(() => screen.queryAllByRole('paragraph').map((it) => it.textContent)).toEqual(notes);
  },
);
