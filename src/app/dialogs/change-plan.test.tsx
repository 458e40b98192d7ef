/** The dialog of an upgrade, its change plan and its job have the same choices. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { HOUR } from '../../simulation/domain/units.ts';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { UpgradeDialog } from '../../console/features/hosts/actions/upgrade-dialog.tsx';
import { ChangePlanSection } from '../../console/features/report/change/section.tsx';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';

afterEach(cleanup);

const cluster = 'cluster:1';
const select = (label: string) => screen.getByLabelText<HTMLSelectElement>(label);

it('given choices in the dialog and in the plan, when the dialog opens again, then the job is the planned one', async () => {
  const { engine, render, runUntil } = openConsole(productDatacenter('windows-server-2016'));
  const dialog = <UpgradeDialog cluster={cluster} onClose={() => {}} />;
  render(dialog);
  fireEvent.change(select('Rehearse up to'), { target: { value: '2022' } });
  fireEvent.change(select('Time for Setup'), { target: { value: '15' } });
  cleanup();

  render(<ChangePlanSection initial={{ job: 'upgrade', cluster }} onReady={() => {}} />);
  expect(select('Change').value).toBe('2022');
  fireEvent.change(select('Change'), { target: { value: '2019' } });
  const plan = await screen.findByText(/to Windows Server 2019 takes about/, {}, { timeout: 60_000 });
  const [hours, minutes] = /(\d+)\sh\s(\d+)\smin/.exec(plan.textContent)!.slice(1).map(Number);
  cleanup();

  render(dialog);
  expect([select('Rehearse up to').value, select('Time for Setup').value]).toEqual(['2019', '15']);
  fireEvent.click(screen.getByRole('button', { name: 'Upgrade the nodes' }));
  await waitFor(() => expect(engine.world.clusters[cluster].updateRun).not.toBeNull());
  runUntil(8 * HOUR);
  const { startedAt, endedAt } = Object.values(engine.world.jobs)[0];
  expect(Math.round((endedAt! - startedAt) / 60_000)).toBe(60 * hours + minutes);
});
