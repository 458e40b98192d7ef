/** An outage in two lines: what failed and who is affected, then what is in the way now, or how long it takes. */
import { sentences } from '../../domain/diagnosis/wording.ts';
import { formatCount, formatDuration } from '../../format/format.ts';
import type { AskedForm } from '../../store/asked-form.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { blockedLines } from './blocked-lines.ts';
import { causesSentence, causesStatement } from './causes-text.ts';
import { downIn, reasonsIn, stopWarning } from '../outages/down.ts';
import {
  briefPauseText,
  LINE,
  sentenceOf,
  together,
  type Lines,
  type Statement,
  frozenText,
} from './headline-parts.ts';
import { settingOf, waitedText } from './isolation-wait.ts';
import { OF_STORAGE, type Outage } from '../outages/outage.ts';
import { restartLines } from './restart-lines.ts';
import { replicaLines, restoredText, restoreLines } from './restoring.ts';
import { repairedText } from './trigger.ts';

/** Returns how an outage ended. */
export const recap = ({ hit, waitedMs, isSum }: Outage, state: DatacenterState): string => {
  const who =
    hit.length === 1
      ? `${nameOfIn(state.tables)(hit[0])} is`
      : `${formatCount(hit.length)} virtual machines are`;
  return `${who} available again after ${hit.length === 1 ? '' : 'up to '}${formatDuration(waitedMs)}${isSum ? ' in all' : ''}.`;
};

/** `isOfAll`: the subject of the effect is a plain count of all that are down. */
type Progress = { effect: Statement | null; isOfAll?: boolean; outlook: string };

const progress = (outage: Outage, state: DatacenterState, isApart = false): Progress => {
  const down = downIn(state);
  if (down.length > 0) return restoreLines(down, state) ?? restartLines(down, outage, state, isApart);
  const warning = stopWarning(state);
  return {
    effect:
      outage.hit.length === 0 && warning === '' ? { who: '', what: 'No virtual machine went down' } : null,
    outlook: sentences(outage.quorum, warning, frozenText(state) || briefPauseText(state)),
  };
};

export const endedHeadline = (outage: Outage, state: DatacenterState): Lines & { setting?: AskedForm } => ({
  sentence: recap(outage, state),
  ...settingOf(outage, state),
  detail: sentences(
    outage.cause,
    outage.quorum,
    restoredText(outage, state) ||
      (outage.memoryLost &&
        `The ${outage.hit.length === 1 ? 'guest' : `${formatCount(outage.hit.length)} guests`} lost all data in memory.`),
    waitedText(outage, state),
  ),
});

/** `outage` is null if nothing failed, but a planned downtime does not end. */
export const outageHeadline = (outage: Outage | null, state: DatacenterState): Lines => {
  const starting = replicaLines(downIn(state), state);
  if (starting)
    return {
      ...starting,
      detail: sentences(outage?.cause, starting.detail, stopWarning(state), frozenText(state)),
    };
  if (outage === null || reasonsIn(state).length > 0) return blockedLines(outage, state);
  const { effect, isOfAll, outlook: detail } = progress(outage, state);
  const sentence = sentenceOf(effect);
  // What stopped a cluster may be long over, or only one of several faults.
  if (outage.wasStopped && effect) return { sentence, detail };
  const { causes, allCauses } = outage;
  // "3 of 12" would lay all of them at the door of what took down the last three.
  if (allCauses && downIn(state).length > 1)
    return { sentence, detail: sentences(causesSentence(allCauses), progress(outage, state, true).outlook) };
  // Virtual machines restart because their storage or their only host is back, however long ago it failed.
  const repaired =
    effect &&
    causes.every(
      ({ fault, ids }) =>
        OF_STORAGE.has(fault) ||
        downIn(state).every(({ group, lastHost }) => !group && lastHost === ids.host),
    ) &&
    repairedText(causes, state);
  const cause = repaired ? sentenceOf(repaired) : outage.cause;
  const both = together(repaired || causesStatement(causes), effect);
  if (both.length <= LINE) return { sentence: both, detail };
  if (effect && cause.length > LINE)
    return { sentence, detail: sentences(cause, progress(outage, state, true).outlook) };
  const areNamed =
    causes.length > 1 && downIn(state).every(({ id }) => causes.some(({ ids }) => ids.vm === id));
  return {
    sentence: cause,
    detail: sentences(effect && isOfAll && areNamed ? `They ${effect.what}.` : sentence, detail),
  };
};
