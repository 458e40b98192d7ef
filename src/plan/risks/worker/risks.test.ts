import { describe, expect, it } from 'vitest';
import type { Scenario, TimedAction } from '../../../simulation/domain/scenario.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import type { Analysis, CaseKind } from '../model/analysis.ts';
import { caveatsText } from '../model/caveats.ts';
import { doublesText, failsWithOneHost, risksHeadlineOf } from '../model/headline.ts';
import { caseCellText } from '../model/text.ts';
import { remedyText } from '../model/risk-text.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { runCase } from '../../../simulation/replay/conditions/run-case.ts';
import { historyOf } from '../../../simulation/what-if/testing/histories.ts';
import { doubleCases } from './double-cases.ts';
import { savedAtStart, savedOf } from './job.ts';
import { findRisks } from './client.ts';
import { analyze, cellOf, singlesOf } from './testing/analyze.ts';

const THREE = { nodes: 3, vmsPerNode: 1, fabric: 'fc-4g' } as const;
/** Each node has room for three machines and runs three, so a lost node leaves three down. */
const FULL = { ...THREE, vmsPerNode: 3, ramMB: 4_096, hostRamMB: 16_384 };

const kill = (host: string, at = SECOND) =>
  ({ at, do: 'injectFault', fault: 'nodePowerLoss', host }) as const;

const after = (scenario: Scenario, orders: TimedAction[], untilMs: number): Analysis => {
  const { actions, scenario: file } = historyOf(scenario, orders, untilMs);
  const { world } = runCase({ ...file, orders, untilMs }).engine;
  return analyze({ saved: savedOf(file, world, actions), singlesOnly: true });
};

const remedyOf = ({ weakPoints }: Analysis, kind: CaseKind) =>
  weakPoints.find((it) => it.kind === kind)!.remedy!;
const kindsOf = (fixCandidate: { changes: { kind: string }[] } | null) =>
  fixCandidate?.changes.map(({ kind }) => kind);

describe('the cases', () => {
  it('given three nodes, then every part fails once, each pair once, and each node during the maintenance of each other', () => {
    const { cases, cells } = analyze({ saved: savedAtStart(datacenter(THREE)) });
    const counts = [...Map.groupBy(cases, ({ kind }) => kind)].map(([kind, all]) => `${all.length} ${kind}`);
    expect(counts.join(', ')).toBe(
      '3 host, 1 array, 1 site, 2 switch, 2 controller, 1 witness, 1 directory, 6 adapter, 3 path, 3 pair, 6 maintenance',
    );
    expect(cells.at(-1)!.orders.map((it) => it.do)).toEqual(['evacuateNode', 'shutDownHost', 'injectFault']);
  });

  it('given more pairs than a cluster of 64 nodes has, then it says which are left out', () => {
    const scenario = datacenter({ nodes: 120, vmsPerNode: 0, quorumModel: 'NM', os: '2022' });
    const [cluster] = scenario.clusters;
    scenario.clusters = [0, 60].map((i) => ({
      ...cluster,
      name: `C${i}`,
      nodes: cluster.nodes.slice(i, i + 60),
    }));
    const { cases, notes } = doubleCases(createEngine(scenario).world);
    expect([cases.length, cases.some((one) => one.cluster === null)]).toEqual([3 * 2_016, false]);
    expect(notes.join(' ')).toMatch(
      /only hosts of the same cluster.* Of 3,540 pairs of hosts, only the 2,016 /,
    );
  });

  it('given a timed fault in the file, then the file is analyzed at its start without it', () => {
    const scenario = datacenter(THREE);
    expect(singlesOf({ ...scenario, orders: [kill('NODE2', 0)] })).toEqual(singlesOf(scenario));
  });

  it('given a failover under way, then the cases begin after it, without the dead host', () => {
    const analysis = after(datacenter(THREE), [kill('NODE1')], 10 * SECOND);
    expect([analysis.machines, analysis.startsAt > MINUTE]).toEqual([3, true]);
    expect(cellOf(analysis, 'the domain controller DC1').verdict).toBe('unaffected');
    expect(analysis.notes).toContain('Already off or broken, and not played: NODE1.');
  });

  it('given a wait of three hours for storage, then the play lasts until the machines are turned off', () => {
    const scenario = datacenter({ ...THREE, os: '2022', vm: () => ({ criticalErrorMinutes: 180 }) });
    for (const lun of scenario.arrays[0].luns.slice(1)) lun.kind = 'csv';
    const { endsAt, reasons } = cellOf(singlesOf(scenario), 'the array MD3000i');
    expect([endsAt > 3 * HOUR, reasons.map(({ kind }) => kind)]).toEqual([true, ['array']]);
  });

  it('given a LUN that fills up anyway, then no failure is blamed for it', () => {
    const disks = [{ type: 'dynamic', usedMB: 30_000, growMBPerHour: 20_000 } as const];
    const scenario = datacenter({ ...THREE, vm: (i) => (i === 0 ? { disks } : {}) });
    scenario.arrays[0].luns[1].sizeMB = 40_000;
    expect(runCase({ ...scenario, untilMs: HOUR }).engine.world.vms['vm:1'].phase.kind).toBe('paused');
    expect(cellOf(singlesOf(scenario), 'NODE2').machines.map(({ name }) => name)).toEqual(['VM02']);
  });
});

describe('the headline', () => {
  it('given a machine that is not highly available, then it is said apart and does not count for the exit code', () => {
    const analysis = singlesOf(datacenter({ ...THREE, vm: (i) => ({ highlyAvailable: i > 0 }) }));
    expect(risksHeadlineOf(analysis)).toBe(
      'Survives the loss of any one host, except for 1 unprotected machine. Does not survive the loss of the array MD3000i or the whole site.',
    );
    expect(caseCellText(cellOf(analysis, 'NODE1'))).toBe('Not highly available: VM01 stays down.');
    expect([failsWithOneHost(analysis), kindsOf(remedyOf(analysis, 'host').found)]).toEqual([
      false,
      ['highlyAvailable'],
    ]);
  });

  it('given such a machine, then the count of survived double failures names the exception', () => {
    const scenario = datacenter({ ...THREE, os: '2022', vm: (i) => ({ highlyAvailable: i > 0 }) });
    expect(doublesText(analyze({ saved: savedAtStart(scenario) }))).toMatch(
      / stay down \(3 of 3\scases\)\. .*, only virtual machines that are not highly available stay down \(6\scases\)\.$/,
    );
  });

  it('given no cluster, then it survives no host', () => {
    const scenario = datacenter({ ...THREE, quorumModel: 'NM', vm: () => ({ highlyAvailable: false }) });
    const analysis = singlesOf({ ...scenario, clusters: [] });
    expect(risksHeadlineOf(analysis)).toMatch(/^Does not survive the loss of a host\. Also does not/);
    expect([failsWithOneHost(analysis), remedyOf(analysis, 'host').found]).toEqual([false, null]);
  });

  it('given results so far, then it never claims a host that is not played, and a cancel keeps them', async () => {
    const saved = savedAtStart(
      datacenter({ ...THREE, vm: (i) => (i === 2 ? { possibleOwners: ['NODE3'] } : {}) }),
    );
    const [headlines, canceling] = [[] as string[], new AbortController()];
    const onProgress = (analysis: Analysis) => {
      if (headlines.push(risksHeadlineOf(analysis)) === 4) canceling.abort();
    };
    const last = await findRisks({ saved }, { onProgress, signal: canceling.signal });
    expect(headlines).toEqual([
      'No failure has been played yet.',
      'The loss of 1 of 3 hosts has been played.',
      'The loss of 2 of 3 hosts has been played.',
      'Does not survive the loss of NODE3.',
    ]);
    expect(last).toMatchObject({ isComplete: false, weakPoints: [{ machines: ['VM03'], remedy: null }] });
  });

  it('given assumptions of an import, then only the verdicts that rest on them say so', () => {
    const assumptions = [{ topic: 'host-size' }, { topic: 's2d', cluster: 'CLUSTER1' }] as const;
    const analysis = singlesOf({ ...datacenter(THREE), assumptions: [...assumptions] });
    expect(caveatsText(cellOf(analysis, 'NODE1').caveats)).toMatch(
      /^Storage Spaces Direct .* the memory of the hosts\.$/,
    );
    expect(cellOf(analysis, 'the witness of CLUSTER1').caveats).toEqual([]);
    expect(cellOf(analysis, 'the whole site').caveats).toEqual([]);
  });
});

describe('remedies', () => {
  it('given too little memory, then equal hosts are one risk, and the smallest amount that is enough is found', () => {
    const analysis = singlesOf(datacenter(FULL));
    const { found, tried } = remedyOf(analysis, 'host');
    // 25 % make room for one more machine on each node, and three must move to two nodes.
    expect([analysis.weakPoints[0].cases, tried.map(kindsOf), kindsOf(found)]).toEqual([
      [0, 1, 2],
      [['quarterMoreMemory']],
      ['halfMoreMemory'],
    ]);
    expect(failsWithOneHost(singlesOf(datacenter({ ...FULL, hostRamMB: 24_576 })))).toBe(false);
  });

  it('given two full nodes without a witness, then one change is not enough, and both are named', () => {
    const { found } = remedyOf(
      singlesOf(datacenter({ ...FULL, nodes: 2, vmsPerNode: 2, quorumModel: 'NM' })),
      'host',
    );
    expect(kindsOf(found)).toEqual(['witness', 'quarterMoreMemory']);
  });

  it('given one controller and one network, then each gets its spare, and the only array gets advice', () => {
    const scenario = datacenter({ ...THREE, array: { controllers: 1 } });
    scenario.networks.pop();
    for (const { nics } of scenario.hosts) nics.pop();
    const analysis = singlesOf(scenario);
    expect(remedyOf(analysis, 'controller').found?.changes).toEqual([
      { kind: 'secondController', name: 'MD3000i' },
    ]);
    expect(remedyOf(analysis, 'switch').found?.changes).toEqual([{ kind: 'secondSwitch', name: 'Public' }]);
    expect(remedyText(remedyOf(analysis, 'array'))).toMatch(
      /^The simulator has no fix for this\. No simulated design survives the loss of an array automatically/,
    );
  });

  it('given settings that keep a group down, then they are changed where they are, even on a stopped machine', () => {
    const own = [{}, { state: 'off' as const, possibleOwners: ['NODE1'] }];
    const vm = (i: number) => (i < 2 ? { luns: ['LUN01'], on: 'NODE1', autoStart: false, ...own[i] } : {});
    expect(remedyOf(singlesOf(datacenter({ ...THREE, vm })), 'host').found?.changes).toEqual([
      { kind: 'allOwners', name: 'VM02' },
      { kind: 'autoStart', name: 'VM01' },
      { kind: 'autoStart', name: 'VM02' },
    ]);
  });

  it('given a node that is already dead, then its repair is the smallest remedy', () => {
    const analysis = after(datacenter({ ...THREE, quorumModel: 'NM' }), [kill('NODE1')], 20 * MINUTE);
    expect(remedyOf(analysis, 'host').found).toEqual({ repairs: true, changes: [] });
  });
});
