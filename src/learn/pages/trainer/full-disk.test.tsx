/** Drills on a disk without room: the page says so, loses nothing that it had, and stores them later. */
import { fireEvent, renderHook, screen, waitFor } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NEW_DRAFT, type RecordedDraft } from '../../model/draft.ts';
import { openConsole } from '../../../console/features/faults/testing/console.tsx';
import { openDraft, useDrillDraft } from '../../views/trainer/draft-store.ts';
import { SendStep } from '../../views/trainer/try-step.tsx';
import type { DrillEditorService } from '../../views/trainer/editor-service.ts';
import { drillFrom, drillJson } from '../../drill/testing/drills.ts';
import { stubDatabases } from '../../../simulation/replay/files/testing/databases.ts';
import type { Exercises } from '../../../console/datacenters/exercises.ts';
import { IncomingDrill } from './incoming-drill.tsx';
import { jsonBlob, saveDrill, savedDrills } from './saved-drills.ts';
import { createStoredList } from './stored-list.ts';
import { OwnDrills } from './own-drills.tsx';

const file = drillJson('empty-a-host');
const drill = drillFrom(file);
const NOT_STORED = /cannot store the drill/;
const exercises = {} as Exercises;
const { render } = openConsole({ nodes: 2, vmsPerNode: 1 });

let isFull: boolean;

beforeEach(() => {
  isFull = true;
  const disk = stubDatabases();
  vi.stubGlobal('indexedDB', {
    open: (name: string, version: number) => {
      if (isFull) throw new DOMException('full', 'QuotaExceededError');
      return disk.open(name, version);
    },
  });
});

afterEach(async () => {
  isFull = false;
  await savedDrills.list();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const afterReload = () => createStoredList('drills').list();

it('given a received drill, when it is kept for later, then the dialog and the list say that it is not stored', async () => {
  const onClose = vi.fn<() => void>();
  const dialog = render(
    <IncomingDrill exercises={exercises} from={{ type: 'read', bytes: jsonBlob(file) }} onClose={onClose} />,
  );
  fireEvent.click(await screen.findByRole('button', { name: 'Keep for later' }));
  await screen.findByText(NOT_STORED);
  expect(onClose).not.toHaveBeenCalled();
  dialog.unmount();
  render(<OwnDrills exercises={exercises} onEdit={onClose} onClose={onClose} />);
  await screen.findByText(NOT_STORED);
});

it('given a drill that waits, when there is room again, then it is stored once without being asked for', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  expect([await saveDrill({ drill, file }), await saveDrill({ drill, file })]).toEqual([false, false]);
  isFull = false;
  vi.runOnlyPendingTimers();
  vi.useRealTimers();
  await expect.poll(afterReload).toMatchObject([{ name: drill.title }]);
});

it.each([true, false])(
  'given a finished drill and a full disk: %s, then Done keeps the draft only if the drill is not stored',
  async (full) => {
    isFull = full;
    const draft = { ...NEW_DRAFT, step: 'send' } as RecordedDraft;
    const workshop: Pick<DrillEditorService, 'tryOut' | 'keep'> = {
      tryOut: async () => ({ file, problems: [], scores: null }),
      keep: (_, kept) => saveDrill({ drill, file }, kept),
    };
    openDraft(draft);
    const held = renderHook(useDrillDraft).result;
    render(<SendStep draft={draft} workshop={workshop as DrillEditorService} Send={() => null} />);
    await screen.findByText(full ? NOT_STORED : /is listed in Learn/);
    fireEvent.click(screen.getByRole('button', { name: 'Done' }));
    await waitFor(() => expect(held.current.isOpen).toBe(false));
    expect([held.current.draft !== null, await afterReload().then(({ length }) => length)]).toEqual([
      full,
      full ? 0 : 1,
    ]);
  },
);
