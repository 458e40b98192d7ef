import { EmptyState } from './empty-state.tsx';

/** `noun`: what the view lists, such as "job"; `one`: the same with its article, if that is not "a". */
type NotInDatacenterProps = { noun: string; one?: string; onShowAll: () => void };

/** Instead of the details of something that the address selects and the datacenter does not have. */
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
