import { expect, it } from 'vitest';
import { describeDiagnosis } from '../../../simulation/engine/answers/recovery/describe.ts';
import { accepted, hostNamed, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter, type Opened } from '../testing/datacenter.ts';
import { MINUTE, HOUR, SECOND } from '../../../simulation/domain/units.ts';
import { toleranceOf } from '../../../simulation/engine/answers/forecast/tolerance.ts';
import { runToCompletion } from '../../../lib/slices.ts';

const planOf = ({ engine }: Opened) => describeDiagnosis(engine.world).plan;
const downIn = ({ engine }: Opened) => Object.values(engine.world.vms).filter(({ outage }) => outage);

it.each(['host:1', 'host:2', 'host:3'] as const)(
  'given offline volumes and no path on %s, then the path is asked for only if they stay offline without it',
  (host) => {
    const lab = openDatacenter('r2-shared-volumes');
    lab.inject({ kind: 'arrayDown', array: 'array:1' });
    lab.after(4 * MINUTE);
    accepted(lab.engine, 'healEverything', {});
    lab.after(20 * MINUTE);
    lab.inject({ kind: 'hostStorageLoss', host });
    lab.after(2 * MINUTE);
    const detail = lab.explanations();
    for (const { name, args } of planOf(lab).stages.flatMap(({ steps }) => steps))
      if (name === 'onlineGroup') lab.engine.order(name, args);
    lab.after(10 * MINUTE);
    expect(detail).toMatch(/Volume1.*Volume2.* offline/);
    expect(detail.includes('Restore the path')).toBe(downIn(lab).length > 0);
  },
);

it('given a site failover whose target has lost its hosts, then that is the headline', () => {
  const lab = openDatacenter('four-in-two-sites');
  lab.inject({ kind: 'partition', host: hostNamed(lab.engine, 'HV-B2') });
  lab.after(7 * MINUTE);
  accepted(lab.engine, 'failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true });
  lab.after(100 * SECOND);
  lab.inject({ kind: 'nodePowerLoss', host: hostNamed(lab.engine, 'HV-B1') });
  lab.after(MINUTE);
  expect(lab.overviewHeadline().detail).toBe(
    'Site A is failing over to Site B, and no host there is running and connected.',
  );
});

it('given a controller that the plan calls optional, then the other steps bring back all machines', () => {
  const lab = openDatacenter('fuel-company');
  lab.inject({ kind: 'controllerFailover', array: 'array:1', controller: 'A' });
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(20 * MINUTE);
  const { stages } = planOf(lab);
  const needed = stages.filter(({ text }) => !text.includes('optional'));
  expect(needed).toHaveLength(stages.length - 1);
  for (const { name, args } of needed.flatMap(({ steps }) => steps)) lab.engine.order(name, args);
  lab.after(15 * MINUTE);
  expect(downIn(lab)).toEqual([]);
});

it('given a hung guest during an update, then the plan gives the time of its reset, and not of the drain', () => {
  const lab = openDatacenter('two-sites');
  lab.inject({ kind: 'guestHang', vm: vmNamed(lab.engine, 'VM-SQL01') });
  accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
  lab.after(10 * SECOND);
  expect(planOf(lab).outlook).toMatch(/back within [12] min.* The planned work will interrupt more/);
});

it('given a lost site and no volume for its replicas, then the plan names the repair that allows a failover', () => {
  const lab = openDatacenter('replica');
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  const { id } = Object.values(lab.engine.world.luns).find(({ name }) => name === 'CSV-B')!;
  lab.inject({ kind: 'lunLost', lun: id });
  lab.after(2 * MINUTE);
  expect(planOf(lab).outlook).toContain('will be if you present CSV-B');
  accepted(lab.engine, 'healFault', { fault: 'fault:2' });
  lab.after(MINUTE);
  expect(planOf(lab).replicaFailover?.back).toHaveLength(5);
});

it('given failed machines on a paused node, then the advice is to move them, and not to wait', () => {
  const lab = openDatacenter('three-nodes');
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(HOUR);
  accepted(lab.engine, 'startMaintenanceMode', { host: 'host:2', machines: 'migrate' });
  lab.after(7 * MINUTE);
  accepted(lab.engine, 'healEverything', {});
  lab.after(20 * MINUTE);
  expect(lab.explanations()).toContain('HVNODE02, which is paused and cannot start it. Move it');
});

it('given the saved machines of a host in maintenance mode, then the spare nodes come with their count', () => {
  const { engine, after } = openDatacenter('fuel-company');
  const { length } = engine.world.hosts['host:3'].vms;
  accepted(engine, 'startMaintenanceMode', { host: 'host:3', machines: 'save' });
  after(7 * MINUTE);
  expect(runToCompletion(toleranceOf(engine.world, 'cluster:1'))).toMatchObject({ stopped: length });
});

it.each(['r2-shared-volumes', 'reference', 'two-node', 'vmware-beside-hyper-v'] as const)(
  'given frozen machines in %s, then a repair just before their deadline saves them, and one soon after it does not',
  (name) => {
    const failedWith = (lateMs: number) => {
      const lab = openDatacenter(name);
      lab.inject({ kind: 'arrayDown', array: 'array:1' });
      lab.after(5 * SECOND);
      lab.engine.runUntil(lab.state().diagnosis.stalled[0].until + lateMs);
      accepted(lab.engine, 'healEverything', {});
      lab.after(20 * SECOND);
      return downIn(lab).length > 0;
    };
    expect([-SECOND, 10 * SECOND].map(failedWith)).toEqual([false, true]);
  },
);

it('given a full LUN and a failed cluster name, then the files are deleted before the machine is resumed', () => {
  const lab = openDatacenter('vmware-beside-hyper-v');
  const { luns, networks } = lab.engine.world;
  lab.inject({
    kind: 'lunFill',
    lun: Object.values(luns).find(({ name }) => name === 'LUN-FILE')!.id,
    freeMB: 100,
  });
  lab.inject({
    kind: 'networkDown',
    network: Object.values(networks).find(({ name }) => name === 'LAN')!.id,
  });
  lab.after(20 * MINUTE);
  expect(
    planOf(lab)
      .stages.map(({ text }) => text)
      .join(),
  ).toMatch(/Delete the files.*Resume HV-FILE.*Cluster Group/);
});

it('given a failover with too little memory, then the headline says so before the first start fails', () => {
  const lab = openDatacenter('fuel-company');
  lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
  lab.after(200 * SECOND);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:3' });
  lab.after(10 * SECOND);
  expect(lab.headline().detail).toContain('too little free memory for all');
  lab.after(10 * MINUTE);
  expect(downIn(lab)).not.toEqual([]);
});

it('given frozen machines that a repair saves, then the plan does not let them crash and restart', () => {
  const lab = openDatacenter('vmware-beside-hyper-v');
  lab.inject({ kind: 'hostStorageLoss', host: hostNamed(lab.engine, 'ESX01') });
  lab.after(10 * SECOND);
  expect(planOf(lab).stages.map(({ text }) => text)).toEqual(['Reconnect the storage paths of ESX01']);
});

it('given a cluster that stopped with its second node, then the result names both losses', () => {
  const lab = openDatacenter('r2-shared-volumes');
  lab.inject({ kind: 'nodePowerLoss', host: 'host:3' });
  lab.after(200 * SECOND);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
  lab.after(7 * MINUTE);
  accepted(lab.engine, 'healEverything', {});
  do lab.after(5 * SECOND);
  while (downIn(lab).length > 0);
  expect(lab.headline().detail).toContain('R2NODE01 and R2NODE03 lost power');
});

it('given a reconnection after forced quorum, then the result names the forced quorum', () => {
  const lab = openDatacenter('three-nodes');
  lab.inject({ kind: 'partition', host: 'host:1' });
  lab.after(200 * SECOND);
  accepted(lab.engine, 'forceQuorum', { host: 'host:1' });
  lab.after(7 * MINUTE);
  accepted(lab.engine, 'healFault', { fault: 'fault:1' });
  lab.after(10 * SECOND);
  expect(lab.outage()?.causes[0].text).toContain(
    'reconnected while a cluster was running with forced quorum',
  );
});

it('given volumes that return with their array, then the plan has no step for them', () => {
  const lab = openDatacenter('cloud-witness');
  accepted(lab.engine, 'evictNode', { host: 'host:2' });
  lab.after(7 * MINUTE);
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(HOUR);
  expect(planOf(lab).stages.map(({ text }) => text)).toEqual(['Turn on FLASH01']);
});
