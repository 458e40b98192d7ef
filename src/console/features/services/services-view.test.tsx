import { DEFAULT_SERVICE } from '../../../simulation/domain/services/settings.ts';
import type { MemberId } from '../../../simulation/domain/services/service.ts';
import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { accepted, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { ServicesView } from './services-view.tsx';

afterEach(cleanup);

it('given the details of a service on a guest cluster, when its other node takes over, then the link leads to that node', async () => {
  const { engine, render, show, runUntil } = openConsole({ nodes: 2, vmsPerNode: 1, guests: {} });
  const [{ id }] = Object.values(engine.world.guestClusters);
  accepted(engine, 'addService', { name: 'Payroll', guestClusters: [id] });
  show();
  const goTo = vi.fn<ViewProps['goTo']>();
  const ignored = { onSelect: () => {}, onTab: () => {}, onQuery: () => {} };
  render(
    <ServicesView
      onSetup={() => {}}
      {...ignored}
      goTo={goTo}
      selected="Payroll"
      tab={null}
      query=""
      within={null}
    />,
  );
  const link = await screen.findByRole('button', { name: 'GUESTS' });

  kill(engine, 'NODE1');
  runUntil(10 * MINUTE);
  fireEvent.click(link);

  expect(goTo).toHaveBeenCalledWith('virtual-machines', vmNamed(engine, 'VM02'));
});

it('given a service of several parts, then its details say what it needs, and promise no redundancy that it lacks', async () => {
  const { engine, render, show } = openConsole({ nodes: 3, vmsPerNode: 1 });
  const parts: MemberId[][] = [['vm:1', 'vm:2'], ['vm:3']];
  engine.world.services = [
    { ...DEFAULT_SERVICE, name: 'Picking', machines: parts.flat(), parts, downtimeMinutes: 120 },
  ];
  show();
  const ignored = {
    onSelect: () => {},
    onTab: () => {},
    onQuery: () => {},
    onSetup: () => {},
    goTo: () => {},
  };
  render(<ServicesView {...ignored} selected="Picking" tab={null} query="" within={null} />);
  const valueOf = async (name: string) => (await screen.findByText(name)).nextElementSibling?.textContent;

  expect(await valueOf('Runs on')).toBe('VM01 or VM02, and VM03');
  expect(await valueOf('Redundancy')).toBe('Only for some machines');
  expect(await valueOf('Downtime allowed')).toMatch(/^2\sh$/);
});

it('given a split service, when one of its two machines was paused for a minute, then its downtime says so', async () => {
  const { engine, render, runUntil } = openConsole({ nodes: 2, vmsPerNode: 1 });
  engine.world.services = [{ ...DEFAULT_SERVICE, name: 'Mail', machines: ['vm:1', 'vm:2'], split: true }];
  accepted(engine, 'pauseVm', { vm: 'vm:1' });
  runUntil(MINUTE);
  accepted(engine, 'resumeVm', { vm: 'vm:1' });
  runUntil(10 * MINUTE);
  const ignored = {
    onSelect: () => {},
    onTab: () => {},
    onQuery: () => {},
    onSetup: () => {},
    goTo: () => {},
  };
  render(<ServicesView {...ignored} selected="Mail" tab={null} query="" within={null} />);

  expect((await screen.findByText(/down for some users$/)).textContent).toMatch(/^1\smin slow or down/);
});
