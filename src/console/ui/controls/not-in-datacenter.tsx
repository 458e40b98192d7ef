import { EmptyState } from './empty-state.tsx';

/** `noun`: the kind of object that the view lists, such as "job". `one`: the noun with its article, if that is not "a". */
type NotInDatacenterProps = { noun: string; one?: string; onShowAll: () => void };

/** Replaces the details when the URL selects an object that is not in the datacenter. */
export function NotInDatacenter({ noun, one = `a ${noun}`, onShowAll }: NotInDatacenterProps) {
  return (
    <EmptyState
      icon="search"
      title={`No ${noun} found`}
      action={{ label: `Show all ${noun}s`, run: onShowAll }}
    >
      The address names {one} that is not in this datacenter at this time.
    </EmptyState>
  );
}
