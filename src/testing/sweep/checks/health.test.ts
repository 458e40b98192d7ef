import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { lunRowsIn } from '../../../console/store/selectors/storage/lun-rows.ts';
import { openDatacenter, type Opened } from '../../../console/view-models/testing/datacenter.ts';
import { lunPartOf } from '../../../console/view-models/picture/luns.ts';
import { clusterHealthIn } from '../../../console/store/selectors/clusters/cluster-health.ts';
import { sampleSize } from '../../sample-size.ts';
import type { Check } from '../checks.ts';
import { untrueAllIsWell, untrueAvailability, untrueTolerance, overviewHeadline } from './health.ts';
import { sweptHistory } from '../histories.ts';
import { sweep } from '../sweep.ts';
import { historyOf } from '../shrunk.ts';
import type { CaseFile } from '../../random-runs/case-file.ts';

const CHECKS: Record<string, Check> = {
  availability: { when: 'event', untrue: untrueAvailability },
  allIsWell: { when: 'end', untrue: untrueAllIsWell },
  tolerance: { when: 'end', untrue: untrueTolerance },
};

it.each(Array.from({ length: sampleSize(6, 300) }, (_, i) => `health-${i}`))(
  'given the history %s, then health and spare nodes are as reported',
  (seed) => expect(sweep(sweptHistory(seed), CHECKS)).toEqual([]),
);

const planOf = ({ engine }: Opened) => answer(engine, 'recoveryPlan', {}).stages.map(({ text }) => text);

const afterSiteLoss = (ms: number): Opened => {
  const lab = openDatacenter('four-in-two-sites');
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  lab.after(ms);
  accepted(lab.engine, 'healEverything', {});
  lab.after(HOUR);
  return lab;
};

it('given a host without power whose site is then lost, then its warning has both causes', () => {
  const lab = openDatacenter('four-in-two-sites');
  const { id, name } = Object.values(lab.engine.world.hosts).find(({ site }) => site === 'site:1')!;
  lab.inject({ kind: 'nodePowerLoss', host: id });
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  const { text } = answer(lab.engine, 'diagnosis', {}).warnings.find(({ on }) => on === id)!;
  expect(text).toMatch(new RegExp(`Cause: ${name} lost power.* was lost`));
});

it('given spare votes, then the headline leaves the margin to the figure of spare nodes', () => {
  expect(openDatacenter('reference').headline().detail).toBe('All 16 virtual machines are available.');
});

describe('"All is well"', () => {
  it('given a machine whose next failover leads to another subnet, then the Overview warns instead', () => {
    const file = JSON.parse(
      readFileSync('scenarios/an-address-from-the-other-site/case.json', 'utf8'),
    ) as CaseFile;
    const vms = (file.vms as object[]).map((vm) => ({ ...vm, on: 'NODE1' }));
    const { engine } = historyOf({ ...file, vms, orders: [], expect: [] })!;
    expect(overviewHeadline(engine).sentence).toBe('All is well.');
    accepted(engine, 'liveMigrate', { vm: 'vm:1', to: 'host:2' });
    engine.runUntil(2 * HOUR);
    // The next action ends the result of the migration.
    accepted(engine, 'createCheckpoint', { vm: 'vm:1', checkpoint: 'A', description: '' });
    engine.runUntil(2 * HOUR + MINUTE);
    expect(overviewHeadline(engine).sentence).toBe('Losing NODE2 would leave 1 virtual machine down.');
  });

  it('given a site failover long ago, then the headline says where the machines run, until the cluster moves them back', () => {
    const lab = openDatacenter('four-in-two-sites');
    const { coreGroup: group } = lab.engine.world.clusters['cluster:1'];
    const settle = () => {
      lab.after(HOUR);
      lab.engine.order('healEverything', {});
      lab.after(HOUR);
      for (const array of ['array:1', 'array:2'] as const) lab.engine.order('resyncReplication', { array });
      lab.after(12 * HOUR);
    };
    accepted(lab.engine, 'moveGroup', { group, to: 'host:3' });
    lab.after(MINUTE);
    accepted(lab.engine, 'failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true });
    settle();
    expect(lab.headline().sentence).toBe('Site B took over from Site A.');
    lab.inject({ kind: 'siteLoss', site: 'site:2' });
    settle();
    expect(lab.headline().sentence).toBe('All is well.');
  });

  it('given a site that is back after a failover, then it waits for the resynchronization', () => {
    const lab = afterSiteLoss(12 * MINUTE);
    expect(lab.headline().sentence).toMatch(/ has no current copy on /);
    expect(planOf(lab)).toEqual([expect.stringMatching(/^Resynchronize the copy of /)]);
    accepted(lab.engine, 'resyncReplication', { array: 'array:1' });
    lab.after(12 * HOUR);
    expect(lab.headline().sentence).toBe('All is well.');
  });

  it('given a witness that has moved to the site without the disks, then it waits for its return', () => {
    const lab = openDatacenter('four-in-two-sites');
    accepted(lab.engine, 'moveGroup', {
      group: lab.engine.world.clusters['cluster:1'].coreGroup,
      to: 'host:3',
    });
    lab.after(HOUR);
    expect(lab.headline().detail).toContain('If the link between the sites is cut, Site A loses quorum.');
    expect(planOf(lab)).toEqual(['Move Cluster Group to HV-A1']);
  });
});

it('given an array that is off, then none of its machines is counted as available at any time', () => {
  const lab = openDatacenter('cloud-witness');
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  for (let seconds = 0; seconds < 120; seconds += 1) {
    expect(untrueAvailability(lab.engine)).toEqual([]);
    lab.after(SECOND);
  }
});

describe('the nodes that a cluster of two can lose', () => {
  const toleranceIn = ({ engine }: Opened) => answer(engine, 'tolerance', { cluster: 'cluster:1' });

  it('given no fault, then it is one', () => {
    expect(toleranceIn(openDatacenter('two-node'))?.nodes).toBe(1);
  });

  it('given a partition that is still being decided, then nothing is promised of the side that is losing', () => {
    const lab = openDatacenter('two-node');
    lab.inject({ kind: 'partition', host: 'host:1' });
    lab.after(10 * SECOND);
    const { quorum } = answer(lab.engine, 'actionForecast', { action: 'nodePowerLoss', host: 'host:1' });
    expect([toleranceIn(lab)?.nodes, quorum?.outcome]).toEqual([null, 'unknown']);
    lab.after(10 * MINUTE);
    expect(toleranceIn(lab)?.nodes).toBe(0);
  });

  it('given a node without a path to the witness disk, then quorum needs the other', () => {
    const lab = openDatacenter('two-node');
    lab.inject({ kind: 'hostStorageLoss', host: 'host:2' });
    lab.after(10 * MINUTE);
    expect(toleranceIn(lab)).toMatchObject({ nodes: 0, limit: { hosts: ['host:1'], keepsQuorum: false } });
  });

  it('given a failed witness disk, then quorum needs both nodes', () => {
    const lab = openDatacenter('two-node');
    lab.inject({ kind: 'witnessDiskFail', cluster: 'cluster:1' });
    lab.after(10 * MINUTE);
    expect(toleranceIn(lab)?.needed?.toSorted()).toEqual(['host:1', 'host:2']);
  });

  it('given machines that stay down anyway, then the figure is moot, unless they were stopped on purpose', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'turnOffVm', { vm: 'vm:1' });
    lab.after(10 * MINUTE);
    expect(toleranceIn(lab)?.isMoot).toBeUndefined();
    lab.inject({ kind: 'lunLost', lun: lab.engine.world.vms['vm:2'].luns[0] });
    expect(toleranceIn(lab)?.isMoot).toBe(true);
  });

  it('given that the only other node of a site is booting, then the spare node waits for it', () => {
    const lab = openDatacenter('two-sites');
    lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
    lab.after(10 * MINUTE);
    accepted(lab.engine, 'healEverything', {});
    lab.after(10 * SECOND);
    expect(toleranceIn(lab)).toMatchObject({ nodes: 1, awaits: ['host:1'] });
    lab.after(10 * MINUTE);
    expect(toleranceIn(lab)?.awaits).toBeUndefined();
  });

  it('given machines that run, but that users cannot reach, then they count like any others', () => {
    const lab = openDatacenter('two-node');
    for (const { id: vm } of Object.values(lab.engine.world.vms)) lab.inject({ kind: 'appCrash', vm });
    expect(toleranceIn(lab)?.nodes).toBe(1);
    expect(toleranceIn(lab)?.isMoot).toBeUndefined();
    accepted(lab.engine, 'pauseNode', { host: 'host:2' });
    expect(toleranceIn(lab)).toMatchObject({ nodes: 0, limit: { hosts: ['host:1'], down: 2 } });
  });

  it('given machines that wait for a planned site failover, then the figure is moot', () => {
    const lab = openDatacenter('four-in-two-sites');
    accepted(lab.engine, 'failOverSite', { site: 'site:1', to: null, forced: false, updateDns: true });
    lab.after(MINUTE);
    expect(toleranceIn(lab)?.isMoot).toBe(true);
    lab.after(HOUR);
    expect(toleranceIn(lab)?.isMoot).toBeUndefined();
  });

  it('given a paused node, then the machines of the other have nowhere to go', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'pauseNode', { host: 'host:2' });
    expect(toleranceIn(lab)).toEqual({
      nodes: 0,
      paused: 'host:2',
      limit: { hosts: ['host:1'], keepsQuorum: true, down: 2 },
    });
  });
});

it('given a pool that has lost one of four servers and a drive, then every node that the machines need is named', () => {
  const lab = openDatacenter('hyperconverged');
  lab.inject({ kind: 'driveFailure', host: 'host:1' });
  lab.after(MINUTE);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
  lab.after(6 * MINUTE);
  expect(answer(lab.engine, 'tolerance', { cluster: 'cluster:1' })?.neededByVms).toEqual(
    expect.arrayContaining(['host:3', 'host:4']),
  );
});

it('given a node that an update restarts, then the plan leaves it to the update to resume it', () => {
  const lab = openDatacenter('hyperconverged');
  const { networks, hosts } = lab.engine.world;
  accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
  lab.after(45 * SECOND);
  const network = Object.values(networks).find(({ name }) => name === 'VM traffic')!.id;
  lab.inject({ kind: 'networkDown', network });
  const plans: string[] = [];
  for (let minute = 0; minute < 90; minute += 1) {
    lab.after(MINUTE);
    if (lab.engine.world.hosts[Object.values(hosts)[3].id].power.kind !== 'on') plans.push(...planOf(lab));
  }
  expect([...new Set(plans)]).toEqual([expect.stringContaining('switch')]);
});

it('given an update, when a node loses its storage paths, then the headline leads with that', () => {
  const lab = openDatacenter('r2-shared-volumes');
  accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
  lab.after(8 * MINUTE);
  expect(lab.headline().sentence).toContain('is being updated');
  lab.inject({ kind: 'hostStorageLoss', host: 'host:1' });
  lab.after(20 * MINUTE);
  expect(lab.headline().sentence).toBe('R2NODE01 has no working storage path.');
  expect(lab.headline().detail).toContain('R2CLUSTER01 is being updated');
});

it('given maintenance mode, then it is one problem', () => {
  const lab = openDatacenter('cloud-witness');
  accepted(lab.engine, 'startMaintenanceMode', { host: 'host:2', machines: 'migrate' });
  lab.after(10 * MINUTE);
  expect(lab.troubles().map(({ text }) => text)).toEqual(['is in maintenance mode']);
});

it('given an array that is off, then the plan leaves its shared volumes to the cluster', () => {
  const lab = openDatacenter('three-nodes');
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  lab.after(45 * SECOND);
  expect(planOf(lab).filter((step) => !step.includes('witness'))).toEqual(['Turn on FLASH01']);
});

describe('the plan', () => {
  const forecastOf = ({ engine }: Opened) => answer(engine, 'recoveryPlan', {}).outlook;
  const IN_SITE_A: Fault[] = [
    { kind: 'siteLoss', site: 'site:1' },
    { kind: 'arrayDown', array: 'array:1' },
  ];

  it.each(IN_SITE_A)(
    'given $kind where all machines run, then a site failover is offered, and does as predicted',
    (fault) => {
      const lab = openDatacenter('two-sites');
      lab.inject(fault);
      lab.after(5 * MINUTE + diceOf(fault.kind).below(HOUR));
      const [, how, count, minutes] =
        /A (\w+) site failover to Site B [\w ]+: it would bring back (\d+) virtual machines within (\d+) min/.exec(
          forecastOf(lab),
        )!;
      accepted(lab.engine, 'failOverSite', {
        site: 'site:1',
        to: null,
        forced: how === 'forced',
        updateDns: true,
      });
      lab.after(Number(minutes) * MINUTE);
      expect(Object.values(lab.engine.world.vms).filter(isServing)).toHaveLength(Number(count));
    },
  );

  it('given a site that still serves users, then no site failover is offered', () => {
    const lab = openDatacenter('two-sites');
    lab.inject({ kind: 'appCrash', vm: 'vm:1' });
    lab.after(MINUTE);
    expect(forecastOf(lab)).not.toContain('site failover');
  });

  it.each(['reference', 'three-nodes', 'hyperconverged'] as const)(
    'given %s without its domain controller and a node, then both are repaired at once',
    (name) => {
      const lab = openDatacenter(name);
      lab.inject({ kind: 'dcDown', server: 'server:1' });
      lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
      lab.after(20 * MINUTE);
      const { at, stages } = answer(lab.engine, 'recoveryPlan', {});
      const repaired = stages
        .flatMap(({ steps }) => steps)
        .flatMap((step) => (step.at === at && step.fault?.kind) || []);
      expect(repaired.toSorted()).toEqual(['dcDown', 'nodePowerLoss']);
    },
  );
});

describe('What is wrong', () => {
  it('given two failed drives in a server, then they are one row and one step', () => {
    const lab = openDatacenter('hyperconverged');
    for (let i = 0; i < 2; i += 1) lab.inject({ kind: 'driveFailure', host: 'host:3' });
    lab.after(MINUTE);
    expect(lab.troubles().flatMap(({ text }) => (text.includes('failed drive') ? text : []))).toEqual([
      'has 2 failed drives',
    ]);
    expect(planOf(lab)).toEqual(['Replace 2 failed drives of HVNODE03']);
  });

  it('given a lost witness disk, then it is one problem, and its label names the owner that the Storage view names', () => {
    const lab = openDatacenter('three-nodes');
    const { id } = Object.values(lab.engine.world.luns).find(({ witness }) => witness)!;
    lab.inject({ kind: 'lunLost', lun: id });
    lab.after(7 * MINUTE);
    expect(lab.troubles()).toHaveLength(1);
    const state = lab.state();
    const { ownerName } = lunRowsIn(state).find((row) => row.id === id)!;
    expect(lunPartOf(state.tables.luns.get(id)!, state).label).toContain(`Failed on ${ownerName}`);
  });

  it('given a witness disk whose files were deleted again, then its small size is no problem', () => {
    const lab = openDatacenter('reference');
    const { id } = Object.values(lab.engine.world.luns).find(({ witness }) => witness)!;
    lab.inject({ kind: 'lunFill', lun: id, freeMB: 100 });
    lab.after(20 * MINUTE);
    accepted(lab.engine, 'healEverything', {});
    lab.after(MINUTE);
    expect(lab.troubles()).toEqual([]);
  });
});

it('given a restart of a host, when the cluster stops meanwhile, then no service is down as planned', () => {
  const lab = openDatacenter('r2-shared-volumes');
  lab.inject({ kind: 'nodePowerLoss', host: 'host:3' });
  lab.after(4 * MINUTE);
  accepted(lab.engine, 'restartHost', { host: 'host:2' });
  lab.after(10 * SECOND);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:1' });
  lab.after(200 * SECOND);
  const { troubled } = answer(lab.engine, 'serviceTroubles', {});
  expect(troubled).toHaveLength(10);
  expect(troubled.filter(({ planned }) => planned)).toEqual([]);
});

it('given a split that the cluster has noticed, when a member restarts, then the split is not presented as unnoticed', () => {
  const lab = openDatacenter('reference');
  const isSplit = () => clusterHealthIn(lab.state())[0].isSplit;
  lab.inject({ kind: 'partition', host: 'host:1' });
  expect(isSplit()).toBe(true);
  lab.after(100 * SECOND);
  lab.engine.order('restartHost', { host: 'host:2' });
  lab.after(45 * SECOND);
  expect(isSplit()).toBe(false);
});
