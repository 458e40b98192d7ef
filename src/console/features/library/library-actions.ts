/** The actions of the Library view. Each opens the dialog of its command. */
import type { CommandName } from '../../api-hooks/run-action.tsx';
import { offerText } from '../../../simulation/domain/forecasts/offers.ts';
import type { LibraryItem } from '../../../simulation/domain/records/library.ts';
import type { Action } from '../../ui/menus/action.ts';

export type LibraryCallbacks = {
  onCommand: (name: CommandName, on: string | null) => void;
  readOnly: string | undefined;
};

const entry = (
  { onCommand, readOnly }: LibraryCallbacks,
  on: string | null,
  id: CommandName,
  label: string,
): Action => ({
  id,
  label,
  icon: 'add',
  disabled: readOnly,
  run: () => onCommand(id, on),
});

const USES: Partial<Record<LibraryItem['kind'], [CommandName, string]>> = {
  template: ['createVm', 'Use template…'],
  disk: ['createVm', 'Use disk…'],
  hardwareProfile: ['createVm', 'Use profile…'],
  guestProfile: ['createVm', 'Use profile…'],
  storedVm: ['deployVm', 'Deploy…'],
};

/** The first action is also the double-click action, except for an ISO image, which has none. */
export const itemActions = (item: LibraryItem | undefined, callbacks: LibraryCallbacks): Action[] => {
  if (!item) return [];
  const use = USES[item.kind];
  return [
    ...(use ? [{ ...entry(callbacks, item.id, ...use), icon: 'vm' as const }] : []),
    {
      ...entry(callbacks, item.id, 'removeLibraryItem', 'Remove…'),
      icon: 'remove',
      asks: offerText('removeLibraryItem', item.id),
    },
  ];
};

export const libraryActions = (callbacks: LibraryCallbacks): Action[] => [
  entry(callbacks, null, 'createVm', 'New virtual machine…'),
  entry(callbacks, null, 'createTemplate', 'New template…'),
  entry(callbacks, null, 'createHardwareProfile', 'New hardware profile…'),
  entry(callbacks, null, 'createGuestProfile', 'New guest OS profile…'),
  { ...entry(callbacks, null, 'storeVm', 'Store a virtual machine…'), icon: 'library' },
];
