/** Fail over site: planned or forced, with the work that will be lost and the time until users work again. */
import { useId, useState } from 'react';
import { call } from '../../client/call.ts';
import { useClient } from '../../client/client.tsx';
import { useOrder } from '../../client/order.tsx';
import { usePacedForecast } from '../../client/paced-forecast.ts';
import { ViewScript } from '../../client/view-script.tsx';
import type { SiteId } from '../../domain/ids.ts';
import { refusalText } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';
import type { SiteArgs } from '../../domain/sites/actions.ts';
import type { FailoverForecast } from '../../domain/sites/failover.ts';
import { outcomeText } from '../../domain/sites/outcome-text.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { nameOfIn } from '../../store/name-of.ts';
import { useReadOnly } from '../../store/rows.ts';
import { Button } from '../../ui/button.tsx';
import { ConfirmButton } from '../../ui/confirm-button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Outlook } from '../../ui/outlook.tsx';
import './sites.css';

type Args = SiteArgs['failOverSite'];

const useForecast = (args: Args) => {
  const { transporter, view } = useClient();
  const store = useStore();
  const faults = useDatacenter(({ versions }) => versions.faults);
  const { site, to, forced, updateDns } = args;
  const query = { ...(to && { to }), forced: `${forced}`, updateDns: `${updateDns}` } as const;
  return usePacedForecast<FailoverForecast>({
    key: ['siteFailoverForecast', args, faults],
    // The downtime so far and the backlog change with time alone.
    records: () => [store.getState().at, ...Object.values(store.getState().versions)],
    load: (signal) => call(transporter, 'siteFailoverForecast', { params: { site }, query, view, signal }),
  });
};

const KINDS = [
  [false, 'Planned: stop the virtual machines, send the last writes, then start them in the other site'],
  [true, 'Forced: the site is lost; force quorum if needed, and lose the writes that the copies lack'],
] as const;

type Props = { site: SiteId; to: SiteId | null; onClose: () => void };

export function FailoverDialog({ site, to, onClose }: Props) {
  const order = useOrder();
  const readOnly = useReadOnly();
  const { tables } = useStore().getState();
  const isVeiled = useDatacenter(({ veiled }) => veiled);
  const nameOf = nameOfIn(tables);
  const [forced, setForced] = useState(() =>
    [...tables.arrays.values()].some((array) => array.site === site && array.replication?.interrupted),
  );
  const [updateDns, setUpdateDns] = useState(true);
  const args = { site, to, forced, updateDns };
  const forecast = useForecast(args);
  const refusal = forecast?.refusal ? reasonAndNext(refusalText(forecast.refusal)) : undefined;
  const group = useId();
  const start = async () => {
    if (await order('failOverSite', args)) onClose();
  };
  const outlook = (): string => {
    if (isVeiled) return 'There is no forecast during a drill.';
    if (!forecast)
      return forecast === null ? 'The forecast could not be loaded.' : 'Calculating the forecast…';
    const { outcome } = forecast;
    if (outcome === null) return refusal!;
    return outcome.endedAt === null && outcome.failure === null
      ? 'The link needs more than a week for the backlog, and the virtual machines will be offline all that time.'
      : outcomeText(outcome, { nameOf }, true);
  };
  return (
    <Dialog
      title={`Fail over ${nameOf(site)}`}
      topic="Fail over site"
      open
      onClose={onClose}
      description="The copies of its LUNs become writable in the other site. The virtual machines start there in order: domain controllers, databases, mail and files, applications, web."
      buttons={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <ConfirmButton disabled={readOnly ?? refusal} onClick={() => void start()}>
            {forced ? 'Force the failover of' : 'Fail over'} {nameOf(site)}
          </ConfirmButton>
        </>
      }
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
        <Outlook>{outlook()}</Outlook>
      </div>
      {forced && (
        <p className="ui-muted">
          A cut link looks like a lost site. Make sure that the hosts of {nameOf(site)} are off, or both sites
          will run the same virtual machines.
        </p>
      )}
      <ViewScript orders={() => [{ name: 'failOverSite', args }]} />
    </Dialog>
  );
}
