/** The headline, *What is wrong* and *What to do*, in histories in which they once missed the worst fact or a step. */
import { expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { accepted, hostNamed, vmNamed } from '../../simulation/engine/testing/run.ts';
import { headlineOf } from '../../console/view-models/headline/headline.ts';
import { openDatacenter, type Opened } from '../../console/view-models/testing/datacenter.ts';

const headline = (lab: Opened): string => {
  const { troubled } = answer(lab.engine, 'serviceTroubles', {});
  const { sentence, detail } = headlineOf(lab.state(), lab.outage(), lab.troubles(), troubled);
  return `${sentence} ${detail}`;
};
const problems = (lab: Opened): string[] =>
  lab.troubles().map(({ name, text, reason = '' }) => `${name} ${text}. ${reason}`.trim());
const planOf = (lab: Opened) => {
  const { stages, outlook } = answer(lab.engine, 'recoveryPlan', {});
  return { stages, steps: stages.map(({ text }) => text), outlook };
};
const lunNamed = ({ engine }: Opened, name: string) =>
  Object.values(engine.world.luns).find((it) => it.name === name)!.id;

const inMaintenance = () => {
  const lab = openDatacenter('reference');
  accepted(lab.engine, 'startMaintenanceMode', { host: 'host:1', machines: 'save' });
  lab.after(5 * MINUTE);
  return lab;
};

it.each([
  { kind: 'nodePowerLoss', host: 'host:3' },
  { kind: 'storagePathLoss', host: 'host:2', path: 'active' },
] as const)('given services that a maintenance has stopped, then they lead after $kind', (fault) => {
  const lab = inMaintenance();
  lab.inject(fault);
  lab.after(9 * MINUTE);
  expect(headline(lab)).toMatch(/^4 machines are saved on purpose\./);
});

it('given services that a maintenance has stopped, when the plan is executed, then all are available', () => {
  const lab = inMaintenance();
  const { stages, steps } = planOf(lab);
  expect(steps[0]).toBe('Stop maintenance mode on HVNODE01');
  for (const { at, name, args } of stages.flatMap((stage) => stage.steps)) {
    lab.engine.runUntil(at);
    accepted(lab.engine, name, args);
  }
  lab.after(10 * MINUTE);
  expect(answer(lab.engine, 'serviceTroubles', {}).troubled).toEqual([]);
});

it('given a restore while other machines are blocked, then the list has it with the work that it loses', () => {
  const lab = openDatacenter('three-nodes');
  const vm = vmNamed(lab.engine, 'VM-APP01');
  accepted(lab.engine, 'backUpVm', { vm });
  lab.after(3 * HOUR);
  lab.inject({ kind: 'lunLost', lun: lunNamed(lab, 'Volume1') });
  lab.after(40 * MINUTE);
  accepted(lab.engine, 'restoreVm', { vm, lun: lunNamed(lab, 'Volume2'), newLunMB: null });
  lab.after(MINUTE);
  expect(headline(lab)).toContain('The recovery loses 3 h of saved work.');
  expect(problems(lab)).toContain('VM-APP01 is being restored from backup. The restore loses 3 h of work.');
});

it('given an array that is off in a datacenter without power, then no LUN is said to be not presented', () => {
  const lab = openDatacenter('vmware-beside-hyper-v');
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(2 * MINUTE);
  lab.inject({ kind: 'sitePowerLoss' });
  lab.after(2 * MINUTE);
  expect(problems(lab)).toContain('ESX-MAIL is unavailable. MD3000i is off, so no host can reach its LUNs.');
});

it('given a checkpoint that fills its volume, then the list and the plan name it', () => {
  const lab = openDatacenter('reference');
  accepted(lab.engine, 'createCheckpoint', {
    vm: vmNamed(lab.engine, 'VM-SQL01'),
    checkpoint: 'Patch',
    description: '',
  });
  lab.after(40 * HOUR);
  for (const text of [problems(lab)[0], planOf(lab).outlook])
    expect(text).toContain('The checkpoint "Patch" of VM-SQL01');
});

it('given machines that wait for a node or for storage, then the list has their deadline', () => {
  const lab = openDatacenter('three-nodes');
  const deadline =
    /The failover begins in [^.]+\.|If storage is online again within [^,]+,|Unless storage is back \w+/;
  const expectDeadline = () => expect(problems(lab).join(' ')).toMatch(deadline);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
  lab.after(MINUTE);
  expectDeadline();
  lab.after(HOUR);
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  for (const ms of [5 * SECOND, 3 * MINUTE]) {
    lab.after(ms);
    expectDeadline();
  }
});

it('given an update that has failed, then it stays in the list behind later jobs, until the next update', () => {
  const lab = openDatacenter('reference');
  const update = () =>
    accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
  const isListed = () =>
    problems(lab).some((text) => /^The job "[^"]*Update[^"]*" for HVCLUSTER01 failed/i.test(text));
  update();
  lab.after(SECOND);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
  lab.after(HOUR);
  lab.engine.order('healEverything', {});
  lab.after(HOUR);
  lab.engine.order('resumeNode', { host: 'host:1' });
  accepted(lab.engine, 'pauseNode', { host: hostNamed(lab.engine, 'HVNODE04') });
  accepted(lab.engine, 'resumeNode', { host: hostNamed(lab.engine, 'HVNODE04') });
  lab.after(3 * HOUR);
  expect(isListed()).toBe(true);
  update();
  expect(isListed()).toBe(false);
});

it.each(['two-sites', 'four-in-two-sites'] as const)(
  'given %s after a failover, then the plan names the way home',
  (name) => {
    const lab = openDatacenter(name);
    lab.inject({ kind: 'siteLoss', site: 'site:1' });
    lab.after(5 * MINUTE);
    lab.engine.order('failOverSite', { site: 'site:1', to: 'site:2', forced: true, updateDns: true });
    lab.after(HOUR);
    expect(planOf(lab).outlook).toMatch(/The next plan then takes \d+ virtual machines home/);
  },
);

it('given former primaries that ran again, then giving them up loses what was not sent and what they ran', () => {
  const lab = openDatacenter('replica');
  const vms = Object.values(lab.engine.world.vms).map(({ id }) => id);
  lab.after(4 * MINUTE);
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  lab.after(2 * MINUTE);
  for (const vm of vms) accepted(lab.engine, 'failOverVm', { vm, point: 0, start: true });
  lab.after(7 * MINUTE);
  lab.engine.order('healEverything', {});
  lab.after(10 * MINUTE);
  lab.engine.runUntil(lab.engine.world.vms[vms[0]].replica!.former!.runsSince! + 9 * MINUTE);
  for (const vm of vms) accepted(lab.engine, 'turnOffReplica', { vm });
  lab.after(MINUTE);
  expect(planOf(lab).stages[0].risk).toContain('loses up to 13 min of work');
});
