import { expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { buildReport } from '../../simulation/what-if/report/report.ts';
import { finished, historyOf } from '../../simulation/what-if/testing/histories.ts';
import { scenarioIn } from '../random-runs/case-file.ts';
import SAMPLE from '../../../public/datacenters/replica.json' with { type: 'json' };

const step = (minute: number, action: string, more = {}) => ({
  at: `${minute}m`,
  do: action,
  vm: 'SQL01',
  ...more,
});
const site = (minute: number, action: string, name: string) => ({
  at: `${minute}m`,
  do: action,
  fault: 'siteLoss',
  site: name,
});
const link = (minute: number, action: string) => ({
  at: `${minute}m`,
  do: action,
  fault: 'siteLinkLoss',
  siteLink: 'WAN',
});

const DISASTER = [site(3, 'injectFault', 'Site A'), step(10, 'failOverVm')];
const TWO_COPIES = [
  link(3, 'injectFault'),
  step(60, 'failOverVm'),
  link(170, 'healFault'),
  step(180, 'turnOffReplica'),
];

it.each([
  ['a former primary that ran and is kept', 60, TWO_COPIES],
  [
    'a former primary that ran and is overwritten',
    180,
    [...TWO_COPIES, step(180, 'markAsReplica'), step(180, 'reverseVmReplication')],
  ],
  ['a former primary that ran and is deleted', 180, [...TWO_COPIES, step(180, 'deleteOtherCopy')]],
  [
    'a canceled failover and a second one',
    29 + 3,
    [...DISASTER, step(40, 'cancelFailover'), step(40, 'failOverVm')],
  ],
  [
    'a return to the former primary',
    10,
    [
      link(3, 'injectFault'),
      step(60, 'failOverVm'),
      site(70, 'injectFault', 'Site B'),
      step(80, 'failOverVm'),
    ],
  ],
  [
    'a failback that is prepared and canceled',
    0,
    [
      step(3, 'plannedFailover', { shutDown: true, reverse: true, start: true }),
      step(120, 'shutDownVm'),
      step(125, 'prepareFailover'),
      step(130, 'cancelFailover'),
    ],
  ],
  [
    'a checkpoint that is restored twice',
    60,
    [
      step(1, 'createCheckpoint', { checkpoint: 'Before' }),
      step(61, 'restoreCheckpoint', { checkpoint: 'Before' }),
      step(70, 'restoreCheckpoint', { checkpoint: 'Before' }),
    ],
  ],
])('given %s, then the report counts %i minutes of lost work', (_, minutes, orders) => {
  const file = scenarioIn({ ...SAMPLE, orders, until: '4h' });
  const { worstLoss } = finished(buildReport(historyOf({ ...file, orders: [] }, file.orders, 4 * HOUR)));
  expect(Math.round((worstLoss?.workLostMs ?? 0) / MINUTE)).toBe(minutes);
});
