import { useMemo } from 'react';
import { useDatacenter, useNameOf } from '../../store/hooks.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { AnyId } from '../../../simulation/domain/ids.ts';
import { concerns, idsAbout } from '../../view-models/event-target.ts';
import { EventList } from './event-list.tsx';

type EventsOfProps = {
  /** A VM, host, LUN, array or cluster. */
  about: string;
  goTo?: ViewProps['goTo'];
};

/** Lists the events of one object and of its parts. */
export function EventsOf({ about, goTo }: EventsOfProps) {
  const events = useDatacenter((state) => state.events);
  const ids = useDatacenter((state) => idsAbout(state.tables, about));
  const nameOf = useNameOf();
  const found = useMemo(() => {
    const wanted = new Set(ids.split(' '));
    return events.filter((event) => concerns(event, wanted));
  }, [events, ids]);
  // An id from the URL may be any string. One without a name is shown as it is.
  return (
    <EventList
      label={`Events of ${nameOf(about as AnyId)}`}
      about={about}
      events={found}
      more={(events[0]?.id ?? 1) > 1}
      goTo={goTo}
    />
  );
}
