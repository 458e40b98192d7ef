import { cleanup, fireEvent, screen, within } from '@testing-library/react';
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { startWhatIf } from '../../../simulation/what-if/client.ts';
import { newDatacenterFileOf } from '../../../simulation/domain/new-datacenter/file.ts';
import { withChange, FIRST_VALUES } from '../../../simulation/domain/new-datacenter/values.ts';
import { readFormText } from '../../../simulation/scenario/forms/form-file.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { toFile } from '../../../simulation/scenario/to-file.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { openConsole } from '../faults/testing/console.tsx';
import { NewDatacenterDialog } from './new-datacenter-dialog.tsx';

afterEach(cleanup);

const HostNames = () => <p>{useDatacenter(({ tables }) => `${tables.hosts.size} hosts are drawn`)}</p>;

const withChoices = (file?: object) =>
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(
    <NewDatacenterDialog
      onClose={() => {}}
      readText={async (text) => readFormText(text)}
      openFile={async () => ({ ok: true })}
      file={file}
      start={startWhatIf}
      map={<HostNames />}
    />,
  );

const opened = (file?: object) => {
  withChoices(file);
  if (!file) fireEvent.click(screen.getByText('More settings'));
};

const choice = (name: string) => screen.findByRole<HTMLSelectElement>('combobox', { name });
const openTab = (name: string) => fireEvent.click(screen.getByRole('tab', { name }));
const count = (name: RegExp) => screen.getByRole<HTMLInputElement>('spinbutton', { name });
const enter = (field: HTMLElement, value: number | string) => fireEvent.change(field, { target: { value } });
const editor = () => screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Datacenter file' });

describe('the dialog for a new datacenter', () => {
  it('given a new form, then it has 2025 and offers Storage Spaces Direct, of which 2008 says what it needs', async () => {
    opened();
    const pool = screen.getByRole<HTMLInputElement>('radio', { name: /^Storage Spaces Direct/ });
    expect([(await choice('Operating system')).value, pool.disabled]).toEqual(['2025', false]);
    enter(await choice('Operating system'), '2008');
    expect(pool.disabled).toBe(true);
    expect(screen.getByText('Requires Windows Server 2016 or later.')).toBeTruthy();
  });

  it('given a total, then the mix is marked as ours until a role is changed, and the total follows the roles', () => {
    opened();
    enter(count(/^Total/), 40);
    expect(count(/^SQL Server/).value).toBe('6');
    expect(screen.getByText(/our assumption/)).toBeTruthy();
    enter(count(/^SQL Server/), 1);
    expect(count(/^Total/).value).toBe('35');
    expect(screen.getByText(/^Your own mix/)).toBeTruthy();
  });

  it('given an own mix, when the total is stepped or typed, then the mix keeps its proportions and comes back whole', () => {
    opened();
    const roles = () =>
      screen
        .getAllByRole<HTMLInputElement>('spinbutton')
        .slice(1)
        .map(({ value }) => Number(value));
    const toggle = () => fireEvent.click(screen.getByText(/(More|Fewer) settings/));
    enter(count(/^SQL Server/), 23);
    const [own, total] = [roles(), Number(count(/^Total/).value)];
    for (const typed of [0, 8, 2 * total]) enter(count(/^Total/), typed);
    expect(roles()).toEqual(own.map((one) => 2 * one));
    enter(count(/^Total/), total);
    toggle();
    fireEvent.click(screen.getByRole('button', { name: 'More virtual machines' }));
    toggle();
    expect(
      roles()
        .map((one, i) => one - own[i])
        .filter(Boolean),
    ).toEqual([1]);
  });

  it('given many machines, then new hosts grow, and those of an existing datacenter do not', async () => {
    opened();
    enter(await choice('Number'), '3');
    enter(count(/^Total/), 60);
    expect((await choice('Memory per host')).value).toBe('384');
    cleanup();
    opened(newDatacenterFileOf(FIRST_VALUES));
    const memory = await choice('Memory per host');
    enter(count(/^Total/), 60);
    expect(memory.value).toBe('32');
  });

  it('given the four choices, when one changes, then the picture, the forecast and the memory follow', async () => {
    withChoices();
    await screen.findByText(/^If HVNODE02 fails, everyone works again after about \d\smin/);
    enter(count(/^Hosts/), 1);
    enter(count(/^Hosts/), 12);
    expect(screen.queryByText(/^If HVNODE02 fails/)).toBeNull();
    await screen.findByText('12 hosts are drawn');
    fireEvent.click(screen.getByText('More settings'));
    openTab('Memory');
    expect(await screen.findAllByText(/GB of 256\sGB$/)).toHaveLength(12);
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

  it('given only a choice that is changed, when Escape is pressed on another tab, then the dialog asks first', async () => {
    opened();
    fireEvent.change(await choice('Number'), { target: { value: '5' } });
    openTab('File');
    fireEvent.keyDown(editor(), { key: 'Escape' });
    expect(screen.getByRole('group', { name: 'Discard what you entered?' })).toBeTruthy();
  });

  it('given a datacenter that the form made, when it is changed, then the form has its answers', async () => {
    const values = withChange(withChange(FIRST_VALUES, { name: 'Branch', hosts: 4 }), {
      os: '2008R2',
      volumes: 'csv',
    });
    const read = parseScenario(newDatacenterFileOf(values));
    opened(read.ok ? toFile(read.scenario) : {});
    expect((await choice('Number')).value).toBe('4');
    expect((await choice('Volumes')).value).toBe('csv');
    expect(await screen.findByRole('button', { name: 'Open Branch' })).toBeTruthy();
  });

  it('given a machine with its own name and size, then the file has them, and the form can show that file', async () => {
    opened();
    openTab('Virtual machines');
    fireEvent.change(screen.getByRole('textbox', { name: 'Name of VM-SQL01' }), { target: { value: 'ERP' } });
    fireEvent.change(await choice('Memory of VM-SQL01'), { target: { value: '8192' } });
    openTab('File');
    const text = editor().value;
    expect((JSON.parse(text) as { vms: object[] }).vms).toContainEqual(
      expect.objectContaining({ name: 'ERP', ramMB: 8_192 }),
    );
    expect(readFormText(text)).toMatchObject({
      values: { own: { 'VM-SQL01': { name: 'ERP', ramMB: 8_192 } } },
    });
  });

  it('given a name that another machine has, then its field says so, and nothing can be opened', async () => {
    opened();
    openTab('Virtual machines');
    const name = screen.getByRole('textbox', { name: 'Name of VM-SQL01' });
    fireEvent.change(name, { target: { value: 'VM-DC01' } });
    await within(name.closest('tr')!).findByText(/VM-DC01/);
    expect(name.getAttribute('aria-invalid')).toBe('true');
    expect(screen.getByRole<HTMLButtonElement>('button', { name: /^Open/ }).disabled).toBe(true);
  });

  it('given a datacenter that the form cannot show, when it is changed, then its file is shown', async () => {
    opened(JSON.parse(readFileSync('public/datacenters/two-node.json', 'utf8')) as object);
    expect(await screen.findByRole('textbox', { name: 'Datacenter file' })).toBeTruthy();
    openTab('Form');
    expect(screen.getByText(/^The form cannot show this datacenter/)).toBeTruthy();
  });

  it('given such a file, when it becomes one that the form can show, then its text stays open', async () => {
    opened({ name: 'Not yet a datacenter' });
    openTab('File');
    const made = JSON.stringify(newDatacenterFileOf(FIRST_VALUES));
    fireEvent.change(editor(), { target: { value: made } });
    expect(await screen.findByText('No errors')).toBeTruthy();
    expect(editor().value).toBe(made);
  });

  it('given a file that is edited, then the form follows, or keeps what it cannot show', async () => {
    opened();
    openTab('File');
    const text = editor().value;
    fireEvent.change(editor(), { target: { value: text.replaceAll('"ramMB": 262144', '"ramMB": 65536') } });
    expect(await screen.findByText('No errors')).toBeTruthy();
    openTab('Form');
    expect((await choice('Memory per host')).value).toBe('64');
    openTab('File');
    const edited = text.replace('"sizeMB": 512,', '"sizeMB": 600,');
    fireEvent.change(editor(), { target: { value: edited } });
    expect(await screen.findByText('arrays[0].luns[0].sizeMB')).toBeTruthy();
    openTab('Form');
    openTab('File');
    expect(editor().value).toBe(edited);
  });

  it('given an error in the file, then it is shown with its line, and nothing can be opened', async () => {
    opened();
    openTab('File');
    fireEvent.change(editor(), { target: { value: '{\n  "name": "A"\n  "hosts": []\n}' } });
    expect(await screen.findByRole('button', { name: 'Line 3' })).toBeTruthy();
    expect(within(screen.getByRole('tabpanel')).getByText(/a comma is missing before this/)).toBeTruthy();
    expect(screen.getByRole<HTMLButtonElement>('button', { name: /^Open/ }).disabled).toBe(true);
  });
});
