/** The Sites view: the picture of the Overview, and below it what the loss of each site would cost. */
import type { ReactNode } from 'react';
import { useHeadlineAnswers } from '../../api-hooks/film.ts';
import { useForecast } from '../../api-hooks/use-current.ts';
import { Band, useHeadline } from '../../components/headline-band.tsx';
import type { SiteId } from '../../../simulation/domain/ids.ts';
import type { SiteCopies } from '../../../simulation/domain/sites/copy-lines.ts';
import { HIDDEN } from '../../../simulation/domain/terms/hidden.ts';
import { useAll, useDatacenter } from '../../store/hooks.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { ViewLayout } from '../../ui/layout/view-layout.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { Part } from '../../ui/loading/part.tsx';
import { CopyTable } from './copy-table.tsx';
import { siteRowsIn } from './site-rows.ts';
import { SiteStepButton, type StepCallbacks } from './step-button.tsx';
import { useSiteSections } from './use-site-sections.ts';
import './sites.css';

type SitesViewProps = StepCallbacks &
  Pick<ViewProps, 'goTo'> & {
    picture: ReactNode;
    /** Opens the last failover away from a site. */
    onDetails: (site: SiteId) => void;
  };

export function SitesView(props: SitesViewProps) {
  const sites = siteRowsIn(useDatacenter((state) => state));
  const sections = useSiteSections(sites, props.onCommand);
  const main =
    sites.length > 0 ? (
      <Sites {...props} />
    ) : (
      <EmptyState icon="host" title="This datacenter has one site">
        To rehearse the loss of a site, choose Add site, or open the sample Four nodes in two sites under
        File, Open.
      </EmptyState>
    );
  return <ViewLayout title="Sites" main={main} sections={sections} />;
}

function Sites({ picture, goTo, onDetails, ...callbacks }: SitesViewProps) {
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const copies = useForecast('siteCopies', {});
  const last = useAll('sites')
    .filter(({ failover }) => failover !== null)
    .toSorted((a, b) => a.failover!.startedAt - b.failover!.startedAt)
    .at(-1);
  const note = isRedacted ? HIDDEN.forecast : copies === null && 'The forecast could not be made.';
  return (
    <div className="sites">
      <SitesBand own={copies?.headline ?? null}>
        {last && <LinkButton onClick={() => onDetails(last.id)}>Last failover</LinkButton>}
      </SitesBand>
      <div className="sites-picture">
        <Part name="The picture">{picture}</Part>
      </div>
      <div className="sites-lines" data-redacted={isRedacted || undefined}>
        {note && <p className="ui-muted">{note}</p>}
        {copies && copies.directions.length + copies.uncopied.length > 0 && (
          <CopyTable
            copies={copies}
            buttonOf={(line, direction) => <SiteStepButton {...{ line, direction }} {...callbacks} />}
            uncopiedButton={
              <Button onClick={() => goTo('virtual-machines', copies.uncopied[0])}>Show machines</Button>
            }
          />
        )}
      </div>
    </div>
  );
}

/** What is happening comes before what could. A component of its own, because it changes with every frame of an incident. */
function SitesBand({ own, children }: { own: SiteCopies['headline']; children: ReactNode }) {
  const present = useHeadline(...useHeadlineAnswers());
  const isCalm = own !== null && present.tone !== 'error' && present.tone !== 'busy';
  return (
    <Band headline={isCalm ? { ...own, tone: own.isWarning ? 'warning' : 'calm' } : present}>{children}</Band>
  );
}
