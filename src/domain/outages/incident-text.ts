/** An incident in one line, as Outages, Services and the command line tell it. */
import { formatCount, formatDuration, formatElapsed, formatQuantity } from '../../format/format.ts';
import { sentences } from '../diagnosis/wording.ts';
import { countedText, NOT_PRICED } from '../money/amount-text.ts';
import type { SimMs } from '../units.ts';
import type { ToldIncident } from './incidents.ts';

const titleOf = ({ planned, to }: ToldIncident): string => {
  if (to === null) return planned ? 'Planned downtime since' : 'Incident since';
  return planned ? 'Last planned downtime, at' : 'Last incident, at';
};

const extentOf = ({ vms, unavailable, services, to }: ToldIncident): string => {
  const hit = [formatQuantity(vms.length, 'virtual machine')];
  if (services.length > 0) hit.push(formatQuantity(services.length, 'service'));
  const back = to === null ? vms.length - unavailable.length : 0;
  const rest =
    back > 0
      ? `; ${formatCount(unavailable.length)} of the machines ${unavailable.length === 1 ? 'is' : 'are'} still unavailable`
      : '';
  return `${hit.join(' and ')} ${vms.length + services.length === 1 ? 'was' : 'were'} interrupted${rest}.`;
};

/** While some machines are still down, the wait is theirs alone: those that are back may have taken longer. */
const waitOf = ({ to, vms, unavailable, waitMs }: ToldIncident): string => {
  if (to !== null)
    return `Users waited ${vms.length > 1 ? 'up to ' : ''}${formatDuration(waitMs)} for ${vms.length > 1 ? 'the machines' : 'the machine'}.`;
  const whom = unavailable.length === 1 ? ' for it' : ' for them';
  return `Users have been waiting ${formatElapsed(waitMs)}${unavailable.length < vms.length ? whom : ''}.`;
};

/** Names its period, which can be much longer than the wait before it. */
const costOf = ({ to, cost }: ToldIncident, clock: (at: SimMs) => string): string => {
  const { total, currency, isComplete, isGrowing } = cost;
  const amount = countedText(total, currency, isComplete);
  if (!isGrowing && total === 0 && isComplete) return `Cost: ${amount}, because ${NOT_PRICED}.`;
  const began = clock(cost.from);
  const period = isGrowing || to === null ? `since ${began}` : `from ${began} to ${clock(cost.to)}`;
  return `Cost of all downtime ${period}: ${amount}.`;
};

export const incidentText = (incident: ToldIncident, clock: (at: SimMs) => string): string =>
  sentences(
    `${titleOf(incident)} ${clock(incident.from)}${incident.cause && `: ${incident.cause.replace(/\.$/, '')}`}.`,
    extentOf(incident),
    waitOf(incident),
    costOf(incident, clock),
  );
