import { cleanup, fireEvent, renderHook, screen, waitFor } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { onVersion } from '../../../../simulation/scenario/move-to-version.ts';
import { useRequestedForm } from '../../../store/window/requested-form.ts';
import { productDatacenter } from '../../../../testing/datacenters/product-datacenters.ts';
import { openConsole } from '../../faults/testing/console.tsx';
import { OverviewBand } from '../overview-band.tsx';
import { StepButton } from '../step-button.tsx';
import { SAMPLES } from './sample-steps.ts';

afterEach(cleanup);

const opened = (scenario: Scenario) => {
  const console = openConsole(scenario);
  console.render(
    <>
      <OverviewBand />
      <StepButton isQuiet={false} />
    </>,
  );
  return console;
};

const blue = () => Array.from(document.querySelectorAll('.ui-primary'), (it) => it.textContent);
const sentence = () => screen.getByRole('heading').textContent;
const press = async (name: string) => {
  fireEvent.click(await screen.findByRole('button', { name }));
  await waitFor(() => expect(blue()).not.toContain(name));
};

it('given the reference, whose button needs no table, then it is what the table lists', () => {
  const reference = productDatacenter('reference');
  opened(reference);
  expect(SAMPLES[reference.name]).toMatchObject({ welcome: sentence(), steps: [{ label: blue()[0] }] });
});

it('given three nodes, when the first failover is over, then the second cut is the only blue button', async () => {
  const { runUntil, answered, problems } = opened(productDatacenter('three-nodes'));
  await waitFor(() => expect(sentence()).toBe('Three nodes. Lose one, then another.'));
  await press('Cut the power to HVNODE02');
  runUntil(10 * MINUTE);
  await answered();
  await waitFor(() => expect(screen.getAllByRole('button').length).toBeGreaterThan(1));
  expect(blue()).toEqual(['Cut the power to HVNODE03']);
  await press('Cut the power to HVNODE03');
  expect(problems).toEqual([]);
});

it('given a sample whose action would be refused, then the button cuts the power of a node', async () => {
  const spare = productDatacenter('four-nodes-and-a-spare');
  const [cluster] = spare.clusters;
  opened({ ...spare, clusters: [{ ...cluster, nodes: [...cluster.nodes, 'HVNODE05'] }] });
  await waitFor(() => expect(blue()).toEqual(['Cut the power to HVNODE02']));
  expect(sentence()).toBe('A simulated Hyper-V cluster. Break it.');
});

it('given the sample of 2016, when its button is pressed, then the rehearsal up to 2025 opens', async () => {
  const open = vi.fn<(form: unknown) => void>();
  renderHook(() => useRequestedForm(open));
  opened(productDatacenter('windows-server-2016'));
  fireEvent.click(await screen.findByRole('button', { name: 'Rehearse the upgrade…' }));
  expect(open.mock.calls).toEqual([[{ command: 'upgradeCluster', on: 'cluster:1', to: '2025' }]]);
});

it('given the sample of 2016 on the newest version, then the button cuts the power of a node', async () => {
  opened(onVersion(productDatacenter('windows-server-2016'), '2025') as Scenario);
  await waitFor(() => expect(blue()).toEqual(['Cut the power to HVNODE02']));
});
