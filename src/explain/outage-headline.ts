/** An outage in two lines: what failed and who is affected, then what is in the way now, or how long it takes. */
import { sentences } from '../domain/diagnosis/wording.ts';
import { formatCount, formatDuration } from '../format/format.ts';
import type { AskedForm } from '../store/asked-form.ts';
import type { DatacenterState } from '../store/datacenter-store.ts';
import { nameOfIn } from '../store/name-of.ts';
import { blockedLines } from './blocked-lines.ts';
import { downIn, reasonsIn, stopWarning } from './down.ts';
import { LINE, together, type Lines, frozenText } from './headline-parts.ts';
import { settingOf, waitedText } from './isolation-wait.ts';
import type { Outage } from './outage.ts';
import { restartLines } from './restart-lines.ts';
import { restoredText, restoreLines } from './restoring.ts';

/** Returns how an outage ended. */
export const recap = ({ hit, overAt, since, waitedMs }: Outage, state: DatacenterState): string => {
  const who =
    hit.length === 1
      ? `${nameOfIn(state.tables)(hit[0])} is`
      : `${formatCount(hit.length)} virtual machines are`;
  const waited = formatDuration(waitedMs);
  const isForAll = hit.length === 1 || waited === formatDuration((overAt ?? state.at) - since);
  return `${who} available again after ${isForAll ? '' : 'up to '}${waited}.`;
};

const progress = (outage: Outage, state: DatacenterState): { effect: string; outlook: string } => {
  const down = downIn(state);
  if (down.length > 0) return restoreLines(down, state) ?? restartLines(down, outage, state);
  const warning = stopWarning(state);
  return {
    effect: outage.hit.length === 0 && warning === '' ? 'No virtual machine was affected.' : '',
    outlook: sentences(outage.quorum, warning, frozenText('', state)),
  };
};

export const endedHeadline = (outage: Outage, state: DatacenterState): Lines & { setting?: AskedForm } => ({
  sentence: recap(outage, state),
  ...settingOf(outage, state),
  detail: sentences(
    outage.cause,
    outage.quorum,
    restoredText(outage, state) || (outage.memoryLost && 'All data in memory was lost.'),
    waitedText(outage, state),
  ),
});

/** `outage` is null if nothing failed, but a planned downtime does not end. */
export const outageHeadline = (outage: Outage | null, state: DatacenterState): Lines => {
  if (outage === null || reasonsIn(state).length > 0) return blockedLines(outage, state);
  const { effect, outlook: detail } = progress(outage, state);
  // What stopped a cluster may be long over, or only one of several faults.
  if (outage.wasStopped && effect !== '') return { sentence: effect, detail };
  const { cause } = outage;
  const both = together(cause, effect);
  if (both.length <= LINE) return { sentence: both, detail };
  if (effect !== '' && cause.length > LINE) return { sentence: effect, detail: afterCauses(cause, detail) };
  const areNamed =
    outage.causes.length > 1 &&
    downIn(state).every(({ id }) => outage.causes.some(({ ids }) => ids.vm === id));
  return {
    sentence: cause,
    detail: sentences(areNamed ? effect.replace(/^\d+ virtual machines/, 'They') : effect, detail),
  };
};

/** Behind the causes, a pronoun would refer to them. */
const afterCauses = (causes: string, detail: string): string =>
  sentences(
    causes,
    detail
      .replace(/^They /, 'The virtual machines ')
      .replace(/^It (?=will|is being|is moving)/, 'The virtual machine '),
  );
