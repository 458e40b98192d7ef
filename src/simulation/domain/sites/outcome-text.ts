/** The outcome of a site failover in words: the work that was lost, and the time until its machines were available. */
import { formatDuration } from '../../../lib/format/format.ts';
import {
  approximateTimeText,
  machinesText,
  sentences,
  verbsFor,
  type TextContext,
} from '../diagnosis/wording.ts';
import { copyLossText, type CopyLoss } from '../array-replication/loss.ts';
import { SECOND, type SimMs } from '../units.ts';
import { isHandOver, type FailoverOutcome, type SplitBrain } from './failover.ts';

type Names = Pick<TextContext, 'nameOf'>;

export const wholeSeconds = (ms: SimMs): string => formatDuration(Math.ceil(ms / SECOND) * SECOND);

/**
 * Describes the lost work. Even with complete copies it speaks only of data on disk, since the memory of the machines
 * is not copied.
 */
const workLostText = ({ workLostMs: ms, missingDisks }: CopyLoss, isForecast = false): string => {
  const verb = isForecast ? 'will be' : 'was';
  if (missingDisks)
    return `The failover ${isForecast ? 'will lose' : 'lost'} ${copyLossText({ workLostMs: ms, missingDisks })}.`;
  return ms === 0 ? `No data on disk ${verb} lost.` : `${wholeSeconds(ms)} of work ${verb} lost.`;
};

/** Returns the time from the first outage until the last started virtual machine is available; null until then. */
export const failoverRecoveryMs = ({ downSince, availableAt }: FailoverOutcome): SimMs | null =>
  availableAt === null ? null : availableAt - (downSince ?? availableAt);

const splitBrainText = ({ site, since, until }: SplitBrain, { nameOf }: Names): string =>
  until === null
    ? `The virtual machines run in both sites, each on its own copy. The work done in ${nameOf(site)} will be lost when the sites meet again.`
    : `For ${wholeSeconds(until - since)}, the virtual machines ran in both sites. The work done in ${nameOf(site)} during that time is lost.`;

/** `isForecast`: none of it has happened yet. */
export const outcomeText = (outcome: FailoverOutcome, textContext: Names, isForecast = false): string => {
  const { workLostMs, leftOff, unreached, twoTruths, failure, to } = outcome;
  const ms = failoverRecoveryMs(outcome);
  const off = verbsFor(leftOff.length, { isPast: true });
  const vms = leftOff.length + unreached.length > 0 ? 'Some machines' : 'The machines';
  return sentences(
    failure !== null && `The failover ${isForecast ? 'will stop' : 'stopped'} because ${failure}.`,
    workLostMs !== null && workLostText({ ...outcome, workLostMs }, isForecast),
    ms !== null &&
      (isForecast
        ? `${vms} will be available after about ${approximateTimeText(ms)} of downtime.`
        : `${vms} were available after ${wholeSeconds(ms)}.`),
    unreached.length > 0 &&
      `Users ${isForecast ? 'will' : 'could'} not reach ${machinesText(unreached, textContext)} in ${textContext.nameOf(to)}.`,
    leftOff.length > 0 &&
      `${machinesText(leftOff, textContext)} ${isForecast ? 'will stay' : off.stays} off: no node in ${textContext.nameOf(to)} ${isForecast ? 'can' : 'could'} start ${off.them}.`,
    twoTruths &&
      (isHandOver(outcome)
        ? failure === null &&
          `The virtual machines ran in both sites. Those in ${textContext.nameOf(to)} continue with all their work; the work lost is that of ${textContext.nameOf(twoTruths.site)}.`
        : splitBrainText(twoTruths, textContext)),
  );
};
