/** An incident in one line, for the command line. */
import { formatCount, formatDuration, formatElapsed, formatQuantity } from '../../../lib/format/format.ts';
import { sentences } from '../diagnosis/wording.ts';
import { countedText, NOT_PRICED } from '../business-figures/amount-text.ts';
import type { SimMs } from '../units.ts';
import type { NameOf } from './event-text.ts';
import type { DescribedIncident, InterruptedApplication } from './incidents.ts';

/** The time after the title is that of the first wait, which can be later than its cause. */
const titleOf = ({ planned, to }: DescribedIncident): string => {
  if (to === null) return planned ? 'Planned downtime since' : 'Incident since';
  return planned ? 'Last planned downtime began at' : 'Last incident began at';
};

const extentOf = ({ vms, unavailable }: DescribedIncident): string => {
  const back = unavailable.length > 0 ? vms.length - unavailable.length : 0;
  const rest =
    back > 0
      ? `; ${formatCount(unavailable.length)} of them ${unavailable.length === 1 ? 'is' : 'are'} still unavailable`
      : '';
  return `${formatQuantity(vms.length, 'virtual machine was', 'virtual machines were')} interrupted${rest}.`;
};

/** Describes the machines that are still down. It does not mention users, whose service may only have lost redundancy. */
const stillDownText = (subject: string, count: number, ms: SimMs): string =>
  `${subject} ${count === 1 ? 'has been unavailable for' : 'have been unavailable for up to'} ${formatElapsed(ms)}.`;

/** While some machines are still down, only their wait is given: those that are back may have taken longer. */
const waitOf = ({ vms, unavailable: { length }, waitMs }: DescribedIncident): string => {
  if (length === 0)
    return `The ${vms.length > 1 ? 'machines were unavailable for up to' : 'machine was unavailable for'} ${formatDuration(waitMs)}.`;
  const [one, several] = length < vms.length ? ['It', 'They'] : ['The machine', 'The machines'];
  return stillDownText(length === 1 ? one : several, length, waitMs);
};

const applicationText = (
  { guestCluster, isUnavailable, waitMs }: InterruptedApplication,
  nameOf: NameOf,
): string => {
  const subject = `The application of ${nameOf(guestCluster)}`;
  return isUnavailable
    ? stillDownText(subject, 1, waitMs)
    : `${subject} was unavailable for ${formatDuration(waitMs)}.`;
};

const costOf = ({ to, cost }: DescribedIncident): string => {
  const { total, currency, isComplete, isGrowing } = cost;
  const amount = countedText(total, currency, isComplete);
  if (!isGrowing && total === 0 && isComplete) return `Cost: ${amount}, because ${NOT_PRICED}.`;
  return `Cost${isGrowing || to === null ? ' so far' : ''}: ${amount}.`;
};

export const incidentText = (
  incident: DescribedIncident,
  clock: (at: SimMs) => string,
  nameOf: NameOf,
): string =>
  sentences(
    `${titleOf(incident)} ${clock(incident.from)}${incident.cause && `. Cause: ${incident.cause.replace(/\.$/, '')}`}.`,
    ...(incident.vms.length > 0 ? [extentOf(incident), waitOf(incident)] : []),
    ...(incident.applications ?? []).map((it) => applicationText(it, nameOf)),
    costOf(incident),
  );
