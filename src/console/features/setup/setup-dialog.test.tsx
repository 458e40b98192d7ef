import { act, cleanup, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, describe, expect, it, vi, type Mock } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { startWhatIf } from '../../../simulation/what-if/client.ts';
import { openConsole } from '../faults/testing/console.tsx';
import type { SetupStart } from './editor.ts';
import type { KeptDraft } from './kept-draft.ts';
import { readBook } from '../../../lib/tables/read-book.ts';
import { SetupDialog } from './setup-dialog.tsx';
import { proposed, WHOLESALER_MACHINES } from './testing/entering.ts';

afterEach(cleanup);

const START = proposed();

type Opened = { saved: () => Scenario | undefined; reloaded: () => Opened; onDraft: Mock; onClose: Mock };

const opened = (start: SetupStart = { section: 'machines' }, draft?: KeptDraft): Opened => {
  const onDraft = vi.fn<(draft: KeptDraft | null) => void>();
  const [save, onClose] = [vi.fn<(edited: Scenario) => void>(), vi.fn<() => void>()];
  openConsole({ nodes: 2, vmsPerNode: 1 }).render(
    <SetupDialog
      {...start}
      scenario={START}
      kept={draft && { draft, note: 'Back' }}
      onDraft={onDraft}
      saving={{ start: save, label: 'Save setup', notice: undefined, problem: null, isPending: false }}
      picture={{ start: startWhatIf, draw: (subject) => <p>Marked: {subject?.name}</p> }}
      readBook={readBook}
      chooseFile={(take) => take(new File(['Name;RAM\nA;1,5\nB;2'], 'list.csv'))}
      onClose={onClose}
    />,
  );
  const saved = () => {
    fireEvent.click(screen.getByText('Save setup'));
    return save.mock.lastCall?.[0];
  };
  /** Ends the page, and opens Setup with what was stored. */
  const reloaded = () => {
    const stored = JSON.parse(JSON.stringify(onDraft.mock.lastCall![0])) as KeptDraft | null;
    cleanup();
    return opened({}, stored ?? undefined);
  };
  return { saved, reloaded, onDraft, onClose };
};

const focused = () => document.activeElement as HTMLInputElement;
const cell = () => focused().getAttribute('aria-label');
const type = (value: string) => fireEvent.change(focused(), { target: { value } });
const paste = (text: string) => fireEvent.paste(focused(), { clipboardData: { getData: () => text } });

/** Presses keys such as `Tab` and `ctrl+d`. */
const press = (...keys: string[]) => {
  for (const it of keys) {
    const [key, ...held] = it.split('+').toReversed();
    fireEvent.keyDown(focused(), { key, ...Object.fromEntries(held.map((one) => [`${one}Key`, true])) });
  }
};

const chooseInMore = async (name: RegExp) => {
  fireEvent.click(screen.getByText('More'));
  fireEvent.click(await screen.findByText(name));
};

describe('a sheet', () => {
  it('given the last row, when a name and Tab are typed, then a row is added, and its next cell completes a role', () => {
    const { saved } = opened();
    press('ctrl+End');
    type('Lager');
    press('Tab');
    expect(cell()).toBe('Role of Lager');
    type('web');
    expect(screen.getAllByRole('option').map((it) => it.textContent)).toEqual([
      'Web server (static)',
      'Web server',
      'Web proxy',
    ]);
    press('ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter');
    expect(cell()).toBe('Add a machine');
    expect(saved()!.vms.at(-1)).toMatchObject({ name: 'Lager', app: 'proxy' });
  });

  it('given typed text, when Escape is pressed, then the cell is as before, and the dialog stays open', () => {
    const { onClose } = opened();
    type('Other');
    press('Escape');
    expect([focused().value, onClose.mock.calls.length]).toEqual(['VM-DC01', 0]);
  });

  it('given a range, when a value is entered or filled down, then those rows have it, and one Undo takes it back', () => {
    const { saved } = opened();
    const memories = () => saved()!.vms.map(({ ramMB }) => ramMB / 1_024);
    press('Tab', 'Tab', 'shift+ArrowDown', 'shift+ArrowDown');
    type('3');
    press('Enter');
    expect(memories().filter((it) => it === 3)).toHaveLength(3);
    press('ArrowUp', 'ctrl+d');
    expect(new Set(memories())).toEqual(new Set([3]));
    press('ctrl+z');
    expect(memories().filter((it) => it === 3)).toHaveLength(3);
  });

  it('given a filter, when the rows in sight are removed, then the others stay', () => {
    const { saved } = opened();
    paste(['Name', ...Array.from({ length: 200 }, (_, i) => `${i % 2 ? 'KEEP' : 'GONE'}${i}`)].join('\n'));
    expect(screen.getAllByRole('row').length).toBeLessThan(100);
    fireEvent.change(screen.getByLabelText('Filter'), { target: { value: 'gone' } });
    press('shift+ctrl+ArrowDown', 'ArrowUp', 'shift+ctrl+ArrowUp', 'Delete');
    expect(saved()!.vms.map(({ name }) => name.slice(0, 4))).toEqual(Array(100).fill('KEEP'));
  });

  it('given a refused cell in another section, when Save is pressed, then it goes there, and Escape drops the text', () => {
    const { saved } = opened();
    press('Tab', 'Tab');
    type('plenty');
    press('Enter');
    fireEvent.click(screen.getByRole('tab', { name: 'Company' }));
    expect(saved()).toBeUndefined();
    expect([cell(), focused().value]).toEqual(['Memory, GB of VM-DC01', 'plenty']);
    expect(screen.getByRole('alert').textContent).toContain('“plenty” is not a number.');
    press('Escape');
    expect(saved()!.vms[0].ramMB).toBe(START.vms[0].ramMB);
  });

  it('given another currency, when Save is pressed, then it asks for the rate', () => {
    const { saved } = opened({ section: 'company' });
    act(() => screen.getByRole('combobox', { name: 'Currency' }).focus());
    type('€');
    press('Enter');
    expect([saved(), screen.getByRole('alert').textContent]).toEqual([
      undefined,
      expect.stringContaining('US dollars'),
    ]);
    type('0.9');
    press('Enter');
    expect(saved()!.money).toMatchObject({ currency: '€', exchangeRate: 0.9 });
  });

  it('given a service, when it is moved down, then it is recovered later', () => {
    const { saved } = opened({ section: 'services' });
    const first = focused().value;
    press('alt+shift+ArrowDown');
    expect([focused().value, saved()!.services![1].name]).toEqual([first, first]);
  });

  it('given pasted machines, when another row is selected, then the picture marks it, and its host fails', async () => {
    opened();
    paste(WHOLESALER_MACHINES);
    press('ArrowDown', 'ArrowDown', 'Tab', 'Tab', 'Tab', 'Tab');
    await screen.findByText('Marked: SQL');
    expect((await screen.findByText(/^If \S+ fails/)).textContent).toContain(focused().value);
  });
});

describe('the dialog', () => {
  it('given an entry, when Cancel is pressed, then it asks first', () => {
    const { onClose } = opened({});
    type('Ours');
    press('Enter');
    fireEvent.click(screen.getByText('Cancel'));
    expect(screen.getByRole('group', { name: 'Discard what you entered?' })).toBeTruthy();
    expect(onClose).not.toHaveBeenCalled();
  });

  it('given a CSV file, when it is read, then its machines replace the assumed ones', async () => {
    const { saved } = opened();
    await chooseInMore(/^Read machines/);
    await screen.findByText(/^Pasted 2 rows/);
    expect(saved()!.vms.map(({ ramMB }) => ramMB)).toEqual([1_536, 2_048]);
  });

  it('given the file, when its text has an error, then the line is named, and the text stays until it is right', async () => {
    const { saved } = opened();
    await chooseInMore(/^Edit the file/);
    const area = screen.getByLabelText<HTMLTextAreaElement>('Datacenter file');
    const text = area.value;
    fireEvent.change(area, { target: { value: '{\n  "name": "A"\n  "hosts": []\n}' } });
    fireEvent.click(screen.getByRole('tab', { name: 'Company' }));
    expect(within(screen.getByRole('tabpanel')).getByText('Line 3')).toBeTruthy();
    expect(saved()).toBeUndefined();
    fireEvent.change(area, { target: { value: text.replace('"seed": "1"', '"seed": "7"') } });
    expect(saved()).toEqual({ ...START, seed: '7' });
  });
});

describe('the draft', () => {
  it('given an entry, a refused cell and a half-typed one, when the page is reloaded, then all three are back', () => {
    const { reloaded } = opened();
    type('PAYROLL');
    press('Tab', 'Tab');
    type('lots');
    press('Enter');
    type('12');
    const { saved } = reloaded();
    expect(saved()).toBeUndefined();
    expect([cell(), focused().value]).toEqual(['Memory, GB of PAYROLL', 'lots']);
    press('Escape');
    expect(saved()!.vms.slice(0, 2)).toMatchObject([{ name: 'PAYROLL' }, { ramMB: 12 * 1_024 }]);
  });

  it('given a half-typed field of a form, or a broken file, when the page is reloaded, then the text is back', async () => {
    const first = opened({ section: 'company' });
    fireEvent.change(screen.getByLabelText('People'), { target: { value: '37' } });
    const second = first.reloaded();
    expect(screen.getByLabelText('People')).toHaveProperty('value', '37');
    await chooseInMore(/^Edit the file/);
    fireEvent.change(screen.getByLabelText('Datacenter file'), { target: { value: '{ "name": ' } });
    second.reloaded();
    expect(screen.getByLabelText('Datacenter file')).toHaveProperty('value', '{ "name": ');
  });

  it('given text that is taken back, or an entry that is undone, then there is no draft', () => {
    const { onDraft } = opened();
    type('Other');
    press('Escape');
    expect(onDraft).toHaveBeenLastCalledWith(null);
    type('Other');
    press('Enter', 'ctrl+z');
    expect(onDraft).toHaveBeenLastCalledWith(null);
  });
});
