import { EventLink, EventShape } from '../../components/event-parts.tsx';
import { useGoToTime } from '../../api-hooks/timeline.ts';
import {
  windowsEventsOf,
  SIM_EVENTS,
  type SimEvent,
  type SimEventName,
} from '../../../simulation/domain/events.ts';
import { useClockText } from '../../store/clock.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { Section } from './section.tsx';

const MAX_EVENTS = 10;

/** Information-level events that an administrator still wants to see. */
const WORTH_READING: ReadonlySet<SimEventName> = new Set([
  'faultHealed',
  'hostBooted',
  'nodeJoined',
  'nodePaused',
  'nodeResumed',
  'quorumKept',
  'arbitrationWon',
  'witnessClaimed',
  'clusterFormed',
  'clusterCreated',
  'guestClusterCreated',
  'siteAdded',
  'hostAdded',
  'hostRemoved',
  'vmStarted',
  'applicationReady',
  'clusterForced',
  'vmmsStopped',
  'vmTurnedOff',
  'vmReset',
  'vmShutDownInside',
  'guestStopError',
  'migrationStarted',
  'migrationCompleted',
  'liveMigrationStarted',
  'liveMigrationCompleted',
  'virtualCenterAdded',
  'vmotionStarted',
  'vmotionCompleted',
  'vmConverting',
  'vmConverted',
  'moveCopying',
  'moveCopyingLive',
  'moveOverSan',
  'vmMoved',
]);

const isNotable = ({ kind }: SimEvent): boolean =>
  SIM_EVENTS[kind].level !== 'info' || WORTH_READING.has(kind);

/** The newest notable events. Scans backward and stops as soon as it has enough. */
const latest = stableValue(({ events }: DatacenterState): readonly SimEvent[] => {
  const found: SimEvent[] = [];
  for (let i = events.length - 1; i >= 0 && found.length < MAX_EVENTS; i -= 1)
    if (isNotable(events[i])) found.push(events[i]);
  return found;
});

export function RecentEvents({ goTo }: Pick<ViewProps, 'goTo'>) {
  const events = useDerived(latest);
  const clock = useClockText();
  const goToTime = useGoToTime();
  return (
    <Section title="Recent events" link={{ label: 'All events', run: () => goTo('events') }}>
      {events.length === 0 && (
        <p className="ui-muted">No events yet. Failures and migrations are listed here.</p>
      )}
      <ol className="overview-events">
        {events.map((event) => (
          <li key={event.id} className="overview-row" data-may-cut>
            <time className="ui-quiet" title="Go back to this event">
              <LinkButton onClick={() => void goToTime(event.at)}>{clock(event.at)}</LinkButton>
            </time>
            <EventShape fact={event} />
            <EventLink fact={event} goTo={goTo} />
            <span className="ui-quiet">{windowsEventsOf(event)[0]?.id}</span>
          </li>
        ))}
      </ol>
    </Section>
  );
}
