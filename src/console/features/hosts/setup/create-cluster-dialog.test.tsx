import { cleanup, screen } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed } from '../../../../simulation/engine/testing/run.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { CreateClusterDialog } from './create-cluster-dialog.tsx';

afterEach(cleanup);

it('given validated hosts, when one of them is shut down, then the validation is no longer shown', async () => {
  const { engine, render, runUntil } = openConsole({
    ...datacenter({ nodes: 2, vmsPerNode: 0 }),
    clusters: [],
  });
  render(<CreateClusterDialog onClose={() => {}} />);
  await screen.findByText('Show the other tests');

  accepted(engine, 'shutDownHost', { host: hostNamed(engine, 'NODE2') });
  runUntil(10 * MINUTE);

  await screen.findByText('Choose hosts that are on to validate them.');
  expect(screen.queryByText('Show the other tests')).toBeNull();
});
