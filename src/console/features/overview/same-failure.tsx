/** Compares the downtime of a failure that was repeated on another Windows version with that of the first run. */
import { useStore as useValueOf } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useAnswer } from '../../api-hooks/use-current.ts';
import { amountText } from '../../../simulation/domain/business-figures/amount-text.ts';
import { basisOf, moneyOn } from '../../../simulation/domain/business-figures/figures.ts';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { shortVersionName } from '../../../simulation/domain/versions/other-versions.ts';
import { same } from '../../../lib/same.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { downtimeIn } from '../../view-models/outages/machine-outages.ts';
import { Section } from './section.tsx';
import './same-failure.css';

export type FailureResult = { fault: Fault; os: ClusterOs; ms: number };

/**
 * The first active fault if it is on a cluster node, the version of that cluster, and the longest downtime of the
 * failure.
 */
export const resultOf = stableValue((state: DatacenterState): FailureResult | null => {
  const { tables } = state;
  const [active] = tables.faults.values();
  const id = active && 'host' in active.fault && tables.hosts.get(active.fault.host)?.cluster;
  const cluster = id && tables.clusters.get(id);
  const downtime = cluster && downtimeIn(state);
  return downtime && !downtime.planned ? { fault: active.fault, os: cluster.os, ms: downtime.ms } : null;
});

/** The first result. A store outlives the view, which is replaced with the datacenter. `run` identifies the repetition. */
export const repeated = createStore<{ run: number | undefined; first: FailureResult } | null>(() => null);

/** Says why the same people cost more an hour: each version has the prices of its time, unless the user entered some. */
function Wages({ first }: { first: ClusterOs }) {
  const entered = useAnswer('enteredMoney').data;
  if (!entered) return null;
  const { basis, figures } = entered;
  const { priceYear } = basisOf(figures, first);
  const [then, now] = [moneyOn({ ...basis, priceYear }, figures), moneyOn(basis, figures)];
  if (then.hourOfWork === now.hourOfWork || now.costOfWorkingHour + now.costOfHour > 0) return null;
  return (
    <p className="ui-muted">
      Waiting also costs more: an employee’s hour is {amountText(now.hourOfWork, now.currency)} in{' '}
      {basis.priceYear}, and was {amountText(then.hourOfWork, now.currency)} in {priceYear}.
    </p>
  );
}

export function SameFailure({ run }: { run: number | undefined }) {
  const [stored, second] = [useValueOf(repeated), useDerived(resultOf)];
  if (!stored || !second || stored.run !== run || !same(stored.first.fault, second.fault)) return null;
  const both = [stored.first, second];
  return (
    <Section title="Longest downtime">
      <dl className="same-failure">
        {both.map(({ os, ms }) => (
          <div key={os}>
            <dt>On {shortVersionName(os)}</dt>
            <dd>
              <Bar tone="error" fraction={ms / Math.max(stored.first.ms, second.ms)} /> {formatDuration(ms)}
            </dd>
          </div>
        ))}
      </dl>
      <Wages first={stored.first.os} />
    </Section>
  );
}
