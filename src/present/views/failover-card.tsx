/**
 * The second step of a site's card: what a failover would lose, and the button that starts it. The stage has no
 * dialogs.
 */
import { useFailoverForecast } from '../../console/api-hooks/forecasts.ts';
import { useRunAction } from '../../console/api-hooks/run-action.tsx';
import type { SiteId } from '../../simulation/domain/ids.ts';
import {
  failoverLabel,
  failoverForecastText,
  NO_FORECAST,
} from '../../console/view-models/forecasts/failover-forecast.ts';
import { Card, type OpenCard } from '../../console/components/picture/card-view.tsx';
import { useDatacenter, useNameOf } from '../../console/store/hooks.tsx';
import type { Action } from '../../console/ui/menus/action.ts';

type Props = { card: OpenCard; site: SiteId; onClose: () => void };

const argsOf = (site: SiteId, forced: boolean) => ({ site, to: null, forced, updateDns: true });

const useActionFor = ({ card, site, onClose }: Props) => {
  const runAction = useRunAction();
  return (forced: boolean): Action => ({
    id: String(forced),
    label: failoverLabel(forced, card.name),
    icon: 'migrate',
    danger: forced,
    run: () => {
      onClose();
      void runAction('failOverSite', argsOf(site, forced));
    },
  });
};

/** Offers the one kind of failover that the engine accepts: planned while the site can hand over, otherwise forced. */
function ForecastedFailover(props: Props) {
  const { card, site, onClose } = props;
  const nameOf = useNameOf();
  const actionFor = useActionFor(props);
  const planned = useFailoverForecast(argsOf(site, false));
  const forced = useFailoverForecast(argsOf(site, true));
  const isForced = planned?.refusal?.because === 'site-not-ready';
  const forecast = isForced ? forced : planned;
  const about = failoverForecastText(forecast, nameOf);
  const action = { ...actionFor(isForced), id: 'only', disabled: forecast?.outcome ? undefined : about };
  return <Card card={{ ...card, about }} actions={[action]} onClose={onClose} />;
}

/** A drill offers both kinds of failover, because offering only the accepted kind would reveal whether the site works. */
export function FailoverCard(props: Props) {
  const { card, onClose } = props;
  const actionFor = useActionFor(props);
  const isRedacted = useDatacenter((state) => state.isRedacted);
  if (!isRedacted) return <ForecastedFailover {...props} />;
  return (
    <Card card={{ ...card, about: NO_FORECAST }} actions={[false, true].map(actionFor)} onClose={onClose} />
  );
}
