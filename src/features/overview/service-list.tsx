/** What users notice. While every service is available, there is nothing to show. */
import { useServiceTroubles } from '../../client/services.ts';
import { counted, listed } from '../../domain/text/listed.ts';
import { statusOfService } from '../../explain/service-state.tsx';
import { useDatacenter } from '../../store/hooks.tsx';
import { LinkButton } from '../../ui/link-button.tsx';
import { StatusShape } from '../../ui/status-badge.tsx';
import type { ViewProps } from '../../ui/view-props.ts';
import { Section } from './section.tsx';

const MOST = 4;

export function ServiceList({ goTo }: Pick<ViewProps, 'goTo'>) {
  const { troubled = [], total = 0 } = useServiceTroubles(useDatacenter((state) => state)) ?? {};
  if (troubled.length === 0) return null;
  const label = `${troubled.length} of ${total} affected`;
  const rest = troubled.slice(MOST).map(({ name }) => name);
  return (
    <Section title="Services" link={{ label, run: () => goTo('services', troubled[0].name) }}>
      <ul>
        {troubled.slice(0, MOST).map(({ name, state, planned, cause }) => (
          <li key={name} className="overview-row">
            <StatusShape status={statusOfService(state, planned)} title={state} />
            <span className="overview-text">
              <LinkButton onClick={() => goTo('services', name)}>{name}</LinkButton> is {state.toLowerCase()}
              {cause && <span className="ui-muted">: {cause}</span>}
            </span>
          </li>
        ))}
      </ul>
      {rest.length > 0 && <p className="ui-muted">Also affected: {listed(rest)}</p>}
    </Section>
  );
}

/** The note on virtual machines that are all available. Services can take longer. */
export function NoneDown() {
  const { troubled = [] } = useServiceTroubles(useDatacenter((state) => state)) ?? {};
  const { length } = troubled.filter(({ state }) => state === 'Unavailable');
  return length === 0 ? 'none down' : `but ${counted(length, 'service is', 'services are')} unavailable`;
}
