import { expect, it } from 'vitest';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../testing/datacenter.ts';

it('given two volumes without a current copy, then one sentence has both, and all their machines', () => {
  const lab = openDatacenter('hyperconverged');
  accepted(lab.engine, 'shutDownHost', { host: 'host:4' });
  lab.after(4 * MINUTE);
  lab.inject({ kind: 'driveFailure', host: 'host:2' });
  lab.inject({ kind: 'driveFailure', host: 'host:3' });
  lab.after(5 * MINUTE);
  expect(lab.explanations()).toMatch(
    /Volume1 and Volume2 are offline.* (12|The) virtual machines are Paused-Critical/,
  );
});

it('given machines of several sizes without memory, then the reason counts all', () => {
  const lab = openDatacenter('fuel-company');
  accepted(lab.engine, 'shutDownHost', { host: 'host:3' });
  lab.after(20 * MINUTE);
  lab.inject({ kind: 'hostStorageLoss', host: 'host:4' });
  lab.after(20 * MINUTE);
  expect(lab.explanations()).toMatch(/(They|6 virtual machines) each need at least 1 GB/);
});

it('given no node in the site of the disks, then the reason is that site, and not a list of owners', () => {
  const lab = openDatacenter('two-sites');
  accepted(lab.engine, 'pauseNode', { host: 'host:2' });
  lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
  lab.after(5 * MINUTE);
  expect(lab.explanations()).toContain('disks are in Site A, where no node is available');
});

it('given a far longer planned downtime after a failure, then that stays the incident when it is over', () => {
  const lab = openDatacenter('two-node');
  lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
  lab.after(3 * MINUTE);
  accepted(lab.engine, 'restartHost', { host: 'host:1' });
  lab.after(20 * MINUTE);
  expect(answer(lab.engine, 'currentIncident', {})).toMatchObject({
    planned: true,
    unavailable: [],
    vms: { length: 4 },
  });
});
