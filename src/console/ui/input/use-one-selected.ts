import { useMemo } from 'react';

/** Returns the props for a single-selection grid whose selection is stored in the URL. */
export function useOneSelected(selected: string | null, onSelect: (id: string | null) => void) {
  const selection = useMemo(() => new Set(selected === null ? [] : [selected]), [selected]);
  return {
    singleSelect: true,
    selection,
    revealId: selected,
    onSelectionChange: (ids: ReadonlySet<string>) => onSelect([...ids][0] ?? null),
  };
}
