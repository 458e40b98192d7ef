import { cleanup, fireEvent, renderHook, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { HOUR } from '../../../simulation/domain/units.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { useRequestedForm } from '../../store/window/requested-form.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { UpgradeStep } from './upgrade-step.tsx';

afterEach(cleanup);

it('given an upgrade, then the button is there exactly while a step waits for the administrator', () => {
  const open = vi.fn<(form: unknown) => void>();
  renderHook(() => useRequestedForm(open));
  const { engine, render, runUntil } = openConsole(productDatacenter('windows-server-2016'));
  render(<UpgradeStep />);
  const cluster = 'cluster:1';
  const buttonAt = (hours: number) => {
    runUntil(hours * HOUR);
    return screen.queryByRole('button', { name: 'Continue the upgrade…' });
  };
  expect(buttonAt(0)).toBeNull();
  accepted(engine, 'upgradeCluster', { cluster, installMinutes: 15 });
  expect([buttonAt(2), engine.world.clusters[cluster].mixedSince]).toEqual([null, expect.any(Number)]);
  fireEvent.click(buttonAt(5)!);
  expect(open.mock.calls).toEqual([[{ command: 'upgradeCluster', on: cluster }]]);
  accepted(engine, 'updateFunctionalLevel', { cluster });
  expect(buttonAt(6)).not.toBeNull();
  accepted(engine, 'updateStoragePool', { cluster });
  expect(buttonAt(7)).toBeNull();
});
