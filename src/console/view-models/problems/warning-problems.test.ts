import { expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { accepted, inject, kill } from '../../../simulation/engine/testing/run.ts';
import { hasPlan } from '../outages/down.ts';
import { openDatacenter } from '../testing/datacenter.ts';

it('given a node that is paused after 65 s, then its problem dates from then, and there is no plan', () => {
  const { engine, after, troubles, state } = openDatacenter('reference');
  after(65_000);
  accepted(engine, 'pauseNode', { host: 'host:2' });
  after(25_000);
  expect(troubles()).toMatchObject([{ on: 'host:2', since: 65_000 }]);
  expect(hasPlan(state())).toBe(false);
});

it('given a paused node that another fault names, then both are listed', () => {
  const { engine, troubles } = openDatacenter('reference');
  accepted(engine, 'pauseNode', { host: 'host:2' });
  inject(engine, { kind: 'patchDrift', host: 'host:2' });
  expect(troubles().map(({ remedy }) => remedy?.name)).toEqual(['healFault', 'resumeNode']);
});

it('given a dead node after its failover, then it is listed once, and there is a plan', () => {
  const { engine, after, troubles, state } = openDatacenter('reference');
  kill(engine, 'HVNODE02');
  after(5 * MINUTE);
  expect(troubles()).toMatchObject([{ name: 'HVNODE02', text: 'has no power' }]);
  expect(hasPlan(state())).toBe(true);
});

it('given a witness that stays failed after its fault, then the headline says so, and the list has the next try', () => {
  const { engine, after, headline, troubles } = openDatacenter('reference');
  const fault = inject(engine, { kind: 'witnessDiskFail', cluster: 'cluster:1' });
  after(5 * MINUTE);
  accepted(engine, 'healFault', { fault });
  expect(headline().sentence).toBe('The witness disk of HVCLUSTER01 is still offline.');
  expect(troubles()[0].reason).toMatch(/^The fault is over, .* The cluster tries the witness again in/);
  expect(troubles()).toMatchObject([{ remedy: { name: 'bringWitnessOnline' } }]);
});

it('given virtual machines that stay failed, then the list distinguishes them from one that was turned off', () => {
  const { engine, after, vms } = openDatacenter('two-node');
  accepted(engine, 'turnOffVm', { vm: 'vm:1' });
  after(MINUTE);
  const fault = inject(engine, { kind: 'arrayDown', array: 'array:1' });
  after(200 * SECOND);
  accepted(engine, 'healFault', { fault });
  after(25 * MINUTE);
  expect(vms().map(({ status }) => status)).toEqual(['Stopped', 'Failed', 'Failed', 'Failed']);
});
