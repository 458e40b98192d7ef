import { cleanup, fireEvent, screen } from '@testing-library/react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { startWhatIf } from '../../../simulation/what-if/client.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { openConsole } from '../faults/testing/console.tsx';
import { NewDatacenterDialog } from './new-datacenter-dialog.tsx';

afterEach(cleanup);

const HostNames = () => <p>{useDatacenter(({ tables }) => `${tables.hosts.size} hosts are drawn`)}</p>;

const withChoices = (onSetup: (text: string) => void = () => {}) =>
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(
    <NewDatacenterDialog
      picture={{ start: startWhatIf, draw: () => <HostNames /> }}
      openFile={async () => ({ ok: true })}
      onSetup={onSetup}
      onClose={() => {}}
    />,
  );

const count = (name: RegExp) => screen.getByRole<HTMLInputElement>('spinbutton', { name });
const enter = (field: HTMLElement, value: number) => fireEvent.change(field, { target: { value } });

describe('the dialog for a new datacenter', () => {
  it('given the four choices, when one changes, then the picture and the forecast follow', async () => {
    withChoices();
    await screen.findByText(/^If HVNODE02 fails, everyone works again after about \d\smin/);
    enter(count(/^Hosts/), 1);
    enter(count(/^Hosts/), 12);
    expect(screen.queryByText(/^If HVNODE02 fails/)).toBeNull();
    await screen.findByText('12 hosts are drawn');
  });

  it('given many machines, then the hosts grow', () => {
    withChoices();
    enter(count(/^Hosts/), 3);
    enter(count(/^Virtual machines/), 60);
    expect(screen.getByText(/^384 GB per host/)).toBeTruthy();
  });

  it.each([
    ['Storage Spaces Direct', '2012 R2', 4, 'Requires 2016 or later', 'Shared array'],
    ['Storage Spaces Direct', '2025', 17, 'At most 16 hosts', 'Shared array'],
    ['Hyper-V Replica', '2008 R2', 4, 'Requires 2012 R2 or later', 'Two sites'],
    ['Two sites', '2008', 9, 'At most 8 hosts per site', 'Shared array'],
  ])(
    'given %s, when %s and %i hosts are chosen, then it says "%s", and %s is selected',
    (design, os, hosts, reason, nearest) => {
      withChoices();
      const radio = (name: string) => screen.getByLabelText<HTMLInputElement>(name);
      fireEvent.click(radio(design));
      fireEvent.click(radio(os));
      enter(count(/^Hosts/), hosts);
      expect([radio(`${design} ${reason}`).disabled, radio(nearest).checked]).toEqual([true, true]);
    },
  );

  it('given only a choice that is changed, when Escape is pressed, then the dialog asks first', () => {
    withChoices();
    fireEvent.click(screen.getByLabelText('2022'));
    fireEvent.keyDown(screen.getByLabelText('2022'), { key: 'Escape' });
    expect(screen.getByRole('group', { name: 'Discard what you entered?' })).toBeTruthy();
  });

  it('given bare hosts, when Next is pressed, then Setup gets their file', () => {
    const onSetup = vi.fn<(text: string) => void>();
    withChoices(onSetup);
    fireEvent.click(screen.getByLabelText('Start with bare hosts'));
    fireEvent.click(screen.getByRole('button', { name: /^Next/ }));
    expect(JSON.parse(onSetup.mock.calls[0][0])).toMatchObject({ clusters: [], vms: [] });
  });
});
