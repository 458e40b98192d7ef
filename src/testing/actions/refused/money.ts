/** Refused changes of cost settings and targets. */
import { refused, type RefusedActionCase } from './row.ts';

const money = (more: object) => ({ do: 'configureMoney', ...more });

export const REFUSED_OF_MONEY: RefusedActionCase[] = [
  refused('the present number of employees', money({ employees: 200 }), 'nothing-to-change employees'),
  refused('negative sales', money({ salesPerDay: -1 }), 'bad-figure salesPerDay', { pastReader: true }),
  refused('a number as the currency', money({ currency: '12' }), 'bad-figure currency', { pastReader: true }),
  refused('an amount without its virtual machine', money({ perHour: 100 }), 'bad-figure vm'),
  refused('a virtual machine without its amount', money({ vm: 'SQL01' }), 'bad-figure perHour'),
  refused('a negative target', { do: 'setTargets', siteMinutes: -1 }, 'bad-figure siteMinutes', {
    pastReader: true,
  }),
  refused('no target', { do: 'setTargets' }, 'nothing-to-change hostMinutes'),
  refused('the present proposal', { do: 'setProposal' }, 'nothing-to-change description'),
  refused('the present runbook', { do: 'setRunbook' }, 'nothing-to-change steps'),
];
