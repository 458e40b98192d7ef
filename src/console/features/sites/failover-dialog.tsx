/** The Fail over site dialog: planned or forced, with a forecast of lost work and recovery time. */
import { useId, useState, type ReactNode } from 'react';
import { useFailoverForecast } from '../../api-hooks/forecasts.ts';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { ViewScript } from '../../api-hooks/view-script.tsx';
import type { SiteId, VmId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { MAX_FAILOVER_VMS } from '../../../simulation/domain/replica/replica.ts';
import {
  failoverLabel,
  failoverForecastText,
  NO_FORECAST,
  whyRefused,
} from '../../view-models/forecasts/failover-forecast.ts';
import { siteReplicasIn, unreplicatedIn } from '../../view-models/picture/replica-flows.ts';
import { useDatacenter, useOpeningState } from '../../store/hooks.tsx';
import { nameOfIn } from '../../store/name-of.ts';
import { useTables } from '../../store/use-tables.ts';
import { ActionDialog } from '../../components/action-dialog.tsx';
import { ForecastSentence } from '../../ui/controls/forecast-sentence.tsx';
import { ForecastWarnings } from '../../components/forecast-warnings.tsx';
import { arrayFailure } from '../../store/selectors/storage/array-health.ts';
import './sites.css';

const KINDS = [
  [false, 'Planned: stop the virtual machines, send the last writes, then start them in the other site'],
  [true, 'Forced: the site is lost; force quorum if needed, and lose the writes that the copies lack'],
] as const;

type Props = { site: SiteId; to: SiteId | null; onClose: () => void };

type ToReplicas = { vms: VmId[]; staying: VmId[]; replica: 'planned' | 'unplanned' };

/**
 * A site with only Hyper-V Replica gets the Replica dialog instead, set to a planned failover unless none of its
 * machines is available.
 */
export function FailoverDialog({
  toReplicas,
  ...props
}: Props & { toReplicas: (choice: ToReplicas) => ReactNode }) {
  const { tables } = useOpeningState();
  const [vms] = useState(() => siteReplicasIn(tables, props.site));
  if (vms.length === 0) return <ArrayFailover {...props} />;
  return toReplicas({
    staying: unreplicatedIn(tables, props.site).map(({ id }) => id),
    vms: vms.slice(0, MAX_FAILOVER_VMS).map(({ id }) => id),
    replica: vms.some(isServing) ? 'planned' : 'unplanned',
  });
}

function ArrayFailover({ site, to, onClose }: Props) {
  const runAction = useRunAction();
  const tables = useTables();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const nameOf = nameOfIn(tables);
  const [forced, setForced] = useState(() =>
    [...tables.arrays.values()].some(
      (array) =>
        array.site === site && array.replication && (array.replication.interrupted || arrayFailure(array)),
    ),
  );
  const [updateDns, setUpdateDns] = useState(true);
  const args = { site, to, forced, updateDns };
  const forecast = useFailoverForecast(args);
  const group = useId();
  return (
    <ActionDialog
      title={`Fail over ${nameOf(site)}`}
      topic="Fail over site"
      height={40}
      onClose={onClose}
      description="The copies of its LUNs become writable in the other site. The virtual machines start there in order: domain controllers, databases, mail and files, applications, web."
      label={failoverLabel(forced, nameOf(site))}
      blocked={whyRefused(forecast)}
      onConfirm={() => runAction('failOverSite', args)}
    >
      <fieldset className="sites-choice">
        <legend>Kind of failover</legend>
        {KINDS.map(([value, label]) => (
          <label key={label}>
            <input type="radio" name={group} checked={forced === value} onChange={() => setForced(value)} />
            {label}
          </label>
        ))}
        <label>
          <input
            type="checkbox"
            checked={updateDns}
            onChange={({ target }) => setUpdateDns(target.checked)}
          />
          Update addresses and DNS if the subnet changes
        </label>
      </fieldset>
      <div aria-live="polite">
        <ForecastSentence>
          {isRedacted ? NO_FORECAST : failoverForecastText(forecast, nameOf)}
        </ForecastSentence>
        <ForecastWarnings of={forecast} />
      </div>
      {forced && (
        <p className="ui-muted">
          A cut link looks like a lost site. Make sure that the hosts of {nameOf(site)} are off, or both sites
          will run the same virtual machines.
        </p>
      )}
      <ViewScript orders={() => [{ name: 'failOverSite', args }]} />
    </ActionDialog>
  );
}
