import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { openConsole } from '../../faults/testing/console.tsx';
import { AddHostDialog } from './add-host-dialog.tsx';

afterEach(cleanup);

it.each([
  ['2008', 'Enterprise', 3],
  ['2022', 'Datacenter', 2],
] as const)('given a host of %s, then one like it has the edition %s', (os, edition, choices) => {
  openConsole({ nodes: 2, vmsPerNode: 1, os }).render(<AddHostDialog on="host:1" onClose={() => {}} />);
  const { value, options } = screen.getByLabelText<HTMLSelectElement>('Edition');
  expect([value, options.length]).toEqual([edition, choices]);
});
