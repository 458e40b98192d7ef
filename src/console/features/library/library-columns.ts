/** The columns of the Library grid. */
import { GUESTS } from '../../../simulation/domain/machines/guests.ts';
import { LIBRARY_KINDS } from '../../../simulation/domain/machines/library.ts';
import type { LibraryItem } from '../../../simulation/domain/records/library.ts';
import { formatMB } from '../../../lib/format/format.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';

const amount = (value: (item: LibraryItem) => number | undefined) => ({
  numeric: true,
  grow: 0,
  value,
  text: (item: LibraryItem) => {
    const megabytes = value(item);
    return megabytes === undefined ? '' : formatMB(megabytes);
  },
});

export const LIBRARY_COLUMNS: readonly GridColumn<LibraryItem>[] = [
  { id: 'name', title: 'Name', width: 176, narrow: 176, names: true, value: ({ name }) => name },
  { id: 'kind', title: 'Type', width: 160, narrow: 160, value: ({ kind }) => LIBRARY_KINDS[kind] },
  {
    id: 'guest',
    title: 'Operating System',
    width: 236,
    optional: 2,
    value: ({ system }) => system && GUESTS[system.guest].label,
  },
  { id: 'memory', title: 'Memory', width: 84, optional: 3, ...amount(({ hardware }) => hardware?.ramMB) },
  {
    id: 'processors',
    title: 'Processors',
    width: 96,
    numeric: true,
    grow: 0,
    optional: 4,
    value: ({ hardware }) => hardware?.vcpus,
  },
  {
    id: 'size',
    title: 'Size',
    width: 80,
    optional: 1,
    hint: 'Size of its files in the library',
    ...amount(({ filesMB }) => filesMB || undefined),
  },
];
