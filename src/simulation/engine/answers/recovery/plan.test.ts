import { describe, expect, it, vi } from 'vitest';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { openDatacenter } from '../../../../console/view-models/testing/datacenter.ts';
import { PRODUCT_DATACENTERS } from '../../../../testing/datacenters/product-datacenters.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { stateHash } from '../../kernel/hash.ts';
import { invalidateTable } from '../../kernel/small-tables.ts';
import { checkPlan } from '../../../../testing/sweep/checks/plans.ts';
import { randomHistory, replayed } from '../../testing/random-history.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../testing/run.ts';
import { answer } from '../queries.ts';
import { Rehearsal } from './rehearsal.ts';
import { describeDiagnosis } from './describe.ts';

type Lab = ReturnType<typeof openDatacenter>;

const planOf = ({ engine }: Lab) => {
  const { plan, orders } = describeDiagnosis(engine.world);
  const textsOf = (isFor: boolean) =>
    plan.stages.flatMap(({ text, isForProtection }) => (isForProtection === isFor ? text : []));
  return { ...plan, orders, texts: textsOf(false), protection: textsOf(true) };
};

const killInTurn = (lab: Lab, ...names: string[]) => {
  for (const name of names) {
    kill(lab.engine, name);
    lab.after(3 * MINUTE);
  }
};

describe('the recovery plan', () => {
  it('given three of four nodes without power, then one node is enough, and the other faults only concern protection', () => {
    const lab = openDatacenter('reference');
    inject(lab.engine, { kind: 'patchDrift', host: hostNamed(lab.engine, 'HVNODE04') });
    killInTurn(lab, 'HVNODE02', 'HVNODE01', 'HVNODE03');
    const before = stateHash(lab.engine.world);
    expect(planOf(lab)).toMatchObject({
      texts: ['Restore power to HVNODE02'],
      protection: [
        'Restore power to HVNODE01',
        'Restore power to HVNODE03',
        'Install the updates of HVNODE04 on all hosts',
      ],
      outlook: expect.stringMatching(
        /^Of the nodes without power, HVNODE\d+ is enough\. All 16 virtual machines will be back within \d+ min\. Protection will be restored within \d+ min\.$/,
      ),
      orders: ['HVNODE02', 'HVNODE01', 'HVNODE03', 'HVNODE04'].map((host) => ({
        at: 9 * MINUTE,
        do: 'healFault',
        fault: host === 'HVNODE04' ? 'patchDrift' : 'nodePowerLoss',
        host,
      })),
    });
    expect(stateHash(lab.engine.world)).toBe(before);
  });

  it('given an array that is off, then it is turned on first, and a machine that was saved on purpose is not started', () => {
    const lab = openDatacenter('reference');
    accepted(lab.engine, 'saveVm', { vm: vmNamed(lab.engine, 'VM-WEB02') });
    lab.after(3 * MINUTE);
    inject(lab.engine, { kind: 'arrayDown', array: 'array:1' });
    lab.after(5 * MINUTE);
    expect(planOf(lab).stages).toMatchObject([
      { text: 'Turn on MD3000i', isReady: true },
      { text: 'Start 15 virtual machines', isReady: false },
      { text: 'Bring the witness of HVCLUSTER01 online', isReady: false },
    ]);
  });

  it('given a full LUN on an array that is off, then the files are deleted only after the array is on', () => {
    const lab = openDatacenter('reference');
    const [lun] = lab.engine.world.vms[vmNamed(lab.engine, 'VM-SQL01')].luns;
    inject(lab.engine, { kind: 'lunFill', lun, freeMB: 100 });
    lab.after(MINUTE);
    inject(lab.engine, { kind: 'arrayDown', array: 'array:1' });
    lab.after(5 * MINUTE);
    expect(planOf(lab).stages.slice(0, 2)).toMatchObject([
      { text: 'Turn on MD3000i', isReady: true },
      { text: expect.stringMatching(/^Delete the files/), isReady: false },
    ]);
  });

  it('given roles that used up their failovers while the array was off, then no protection is promised', () => {
    const lab = openDatacenter('fuel-company');
    inject(lab.engine, { kind: 'arrayDown', array: 'array:1' });
    lab.after(10 * MINUTE);
    expect(planOf(lab).outlook).toMatch(
      /^All 28 virtual machines will be back within [^.]*\. The application of SHOPSQL will be back within [^.]*\.$/,
    );
  });

  it('given a machine that was shut down, then every plan names it, and does not say that none is waiting', () => {
    const lab = openDatacenter('reference');
    accepted(lab.engine, 'shutDownVm', { vm: vmNamed(lab.engine, 'VM-WEB02') });
    lab.after(5 * MINUTE);
    kill(lab.engine, 'HVNODE02');
    const named = 'The plan has no step for VM-WEB02, which was taken down on purpose.';
    expect(planOf(lab).outlook).toContain(named);
    lab.after(10 * MINUTE);
    expect(planOf(lab).outlook).toContain(named);
    expect(planOf(lab).outlook).not.toContain('No virtual machine');
  });

  it('given a machine that was shut down although services need it, then the plan starts it, even beside a lost one', () => {
    const lab = openDatacenter('cloud-witness', { backupStores: [] });
    lab.inject({ kind: 'dataEncrypted', vm: vmNamed(lab.engine, 'VM-LNX01') });
    accepted(lab.engine, 'shutDownVm', { vm: vmNamed(lab.engine, 'VM-SQL01') });
    lab.after(5 * MINUTE);
    const { texts, outlook, effect } = planOf(lab);
    expect(texts).toEqual(['Start VM-SQL01']);
    expect(outlook).not.toContain('no step for');
    expect(effect).toMatch(/^VM-SQL01 will be back within .* No repair brings back VM-LNX01\./);
  });

  it('given a machine that is shutting down while its site is about to lose quorum, then it is not started', () => {
    const lab = openDatacenter('two-sites');
    killInTurn(lab, 'HV-A2');
    inject(lab.engine, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
    lab.after(10 * SECOND);
    const vm = vmNamed(lab.engine, 'VM-DC01');
    accepted(lab.engine, 'shutDownVm', { vm });
    lab.after(10 * SECOND);
    const { texts, keptDown } = planOf(lab);
    expect(keptDown).toEqual([vm]);
    expect(texts).not.toContain('Start VM-DC01');
  });

  it('given an evacuation beside a stopped application, then the evacuation continues', () => {
    const lab = openDatacenter('two-sites');
    inject(lab.engine, { kind: 'appCrash', vm: vmNamed(lab.engine, 'VM-SP01') });
    accepted(lab.engine, 'evacuateNode', { host: hostNamed(lab.engine, 'HV-A1') });
    lab.after(10 * SECOND);
    expect(planOf(lab).texts).toEqual(['Start the application on VM-SP01']);
  });

  it('given a failed machine that a rolling update would start minutes later, then the plan starts it', () => {
    const lab = openDatacenter('four-in-two-sites');
    accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
    lab.after(20 * MINUTE);
    const [lun] = lab.engine.world.vms[vmNamed(lab.engine, 'VM-FS01')].luns;
    inject(lab.engine, { kind: 'lunLost', lun });
    lab.after(200 * SECOND);
    expect(planOf(lab).texts).toEqual(['Present LUN-FS01 to the hosts again', 'Start VM-FS01']);
  });

  it.each([30, 59, 60, 61])(
    'given a LUN that was lost %d min ago, then the plan does not count on the hourly retry',
    (minutes) => {
      const lab = openDatacenter('vmware-beside-hyper-v');
      inject(lab.engine, { kind: 'lunLost', lun: 'lun:2' });
      lab.after(minutes * MINUTE);
      expect(planOf(lab).texts).toEqual(['Present LUN-WEB to the hosts again', 'Start HV-WEB']);
    },
  );

  it('given machines that only need a start, then no slower site failover is offered', () => {
    const lab = openDatacenter('two-sites');
    inject(lab.engine, { kind: 'arrayDown', array: 'array:1' });
    lab.after(5 * MINUTE);
    expect(planOf(lab).failover).not.toBeNull();
    accepted(lab.engine, 'healEverything', {});
    lab.after(7 * MINUTE);
    expect(planOf(lab)).toMatchObject({ texts: ['Start 16 virtual machines'], failover: null });
  });

  it('given repairs that cost the failover a little time, then they do not wait for it', () => {
    const lab = openDatacenter('hyperconverged');
    kill(lab.engine, 'HVNODE02');
    lab.after(45 * SECOND);
    accepted(lab.engine, 'evictNode', { host: hostNamed(lab.engine, 'HVNODE04') });
    lab.after(100 * SECOND);
    expect(planOf(lab).stages[0]).toMatchObject({ text: 'Restore power to HVNODE02', isReady: true });
  });

  it('given a node that needs the failed domain controller to rejoin, then that is repaired first', () => {
    const lab = openDatacenter('two-node');
    inject(lab.engine, { kind: 'dcDown', server: 'server:1' });
    killInTurn(lab, 'NODE1');
    expect(planOf(lab).protection.slice(0, 2)).toEqual([
      'Start the directory service on DC1',
      'Restore power to NODE1',
    ]);
  });

  it('given a drain that failed, then only the pause is presented as left unchanged', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'pauseNode', { host: hostNamed(lab.engine, 'NODE1') });
    accepted(lab.engine, 'evacuateNode', { host: hostNamed(lab.engine, 'NODE2') });
    lab.after(MINUTE);
    inject(lab.engine, { kind: 'patchDrift', host: hostNamed(lab.engine, 'NODE1') });
    expect(answer(lab.engine, 'recoveryPlan', {}).protection?.unchanged).toHaveLength(2);
  });

  it('given a host without power in a site that is lost, then the site comes first', () => {
    const lab = openDatacenter('four-in-two-sites');
    killInTurn(lab, 'HV-B1');
    inject(lab.engine, { kind: 'siteLoss', site: 'site:2' });
    lab.after(10 * MINUTE);
    expect(planOf(lab).protection.slice(0, 2)).toEqual(['Restore Site B', 'Restore power to HV-B1']);
  });

  it('given live migrations after the last machine is back, then their pauses do not count as waiting', () => {
    const lab = openDatacenter('cloud-witness');
    lab.inject({ kind: 'guestBugcheck', vm: vmNamed(lab.engine, 'VM-APP01'), autoReboot: true });
    const play = new Rehearsal(lab.engine.world, new Set());
    while (play.down.size > 0) play.runUntil(play.nextAt()!);
    const backAt = play.world.now;
    play.runUntil(backAt + 3 * MINUTE);
    const { id: vm, lastHost } = play.world.vms[vmNamed(lab.engine, 'VM-APP01')];
    const to = lastHost === 'host:1' ? 'host:2' : 'host:1';
    // No plan has this step, but a drain or a failback does the same.
    expect(play.take({ name: 'liveMigrate', args: { vm, to } } as never)).toBe(true);
    play.runUntil(backAt + 20 * MINUTE);
    expect(play.outcome().at).toBeGreaterThan(backAt + 3 * MINUTE);
    expect(play.outcome().servedAt).toBe(backAt);
  });

  it('given frozen machines that the plan cannot keep up, then no interruption is announced for them', () => {
    const lab = openDatacenter('hyperconverged');
    accepted(lab.engine, 'evacuateNode', { host: hostNamed(lab.engine, 'HVNODE03') });
    lab.after(100 * SECOND);
    inject(lab.engine, { kind: 'partition', host: hostNamed(lab.engine, 'HVNODE04') });
    lab.after(7 * MINUTE);
    lab.inject({ kind: 'driveFailure', host: hostNamed(lab.engine, 'HVNODE01') });
    lab.after(45 * SECOND);
    expect(planOf(lab).outlook).toMatch(/^All 12 virtual machines will be back within/);
  });

  it('given I/O that is only paused, then the repair keeps the virtual machines up', () => {
    const lab = openDatacenter('reference');
    inject(lab.engine, { kind: 'arrayDown', array: 'array:1' });
    lab.after(7 * SECOND);
    expect(planOf(lab)).toMatchObject({
      texts: ['Turn on MD3000i'],
      outlook: 'The plan keeps 16 virtual machines from going down.',
    });
  });

  it('given an ordinary failover, then only the protection needs a step', () => {
    const lab = openDatacenter('reference');
    kill(lab.engine, 'HVNODE02');
    expect(planOf(lab)).toMatchObject({
      texts: [],
      protection: ['Restore power to HVNODE02'],
      outlook:
        'All 4 virtual machines will be back within 2 min, with or without the plan. Protection will be restored within 6 min.',
    });
  });

  it('given a host of no cluster without power, then its virtual machines are started once it has booted', () => {
    const lab = openDatacenter('two-node', { clusters: [] });
    killInTurn(lab, 'NODE1');
    const { stages, at } = planOf(lab);
    expect(stages.map(({ steps }) => steps[0].name)).toEqual(['healFault', 'startVm']);
    expect(stages[1].steps[0].at - at).toBeGreaterThanOrEqual(340 * SECOND);
  });

  it('given that the only other node is paused, then it is resumed, which is quicker than any repair', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'pauseNode', { host: hostNamed(lab.engine, 'NODE2') });
    killInTurn(lab, 'NODE1');
    expect(planOf(lab).texts).toEqual(['Resume NODE2']);
  });

  it('given a virtual machine that failed on a node that cannot start it, then it is moved to one that can', () => {
    const lab = openDatacenter('two-node');
    const [one, two] = [hostNamed(lab.engine, 'NODE1'), hostNamed(lab.engine, 'NODE2')];
    const vm = vmNamed(lab.engine, 'FILE01');
    inject(lab.engine, { kind: 'lunPathLoss', host: one, lun: lab.engine.world.vms[vm].luns[0] });
    lab.after(8 * MINUTE);
    accepted(lab.engine, 'restartHost', { host: two });
    lab.after(12 * MINUTE);
    expect(planOf(lab).texts).toEqual(['Move FILE01 to NODE2']);
  });

  it('given a stopped service on a host without power, then the power comes first', () => {
    const lab = openDatacenter('two-node', { clusters: [] });
    inject(lab.engine, { kind: 'vmmsStop', host: hostNamed(lab.engine, 'NODE1') });
    killInTurn(lab, 'NODE1');
    expect(planOf(lab).texts[0]).toBe('Restore power to NODE1');
  });

  it('given a saved state that no node left can restore, then it is discarded, and the plan says what that costs', () => {
    const lab = openDatacenter('two-node');
    const vm = vmNamed(lab.engine, 'SQL01');
    accepted(lab.engine, 'saveVm', { vm });
    lab.after(3 * MINUTE);
    for (const host of Object.values(lab.engine.world.hosts))
      host.cpu = { vendor: 'AMD', family: 'Opteron 8300' };
    accepted(lab.engine, 'startVm', { vm });
    lab.after(3 * MINUTE);
    expect(planOf(lab).stages).toMatchObject([
      {
        text: 'Discard the saved state of SQL01',
        risk: expect.stringContaining('loses all data that was in memory'),
      },
      { text: 'Start SQL01', risk: null },
    ]);
  });

  it('given nodes that no repair connects again, then quorum is forced on one of them, with a warning', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'changeQuorum', { cluster: 'cluster:1', model: 'NM', lun: null, share: null });
    const fault = inject(lab.engine, { kind: 'partition', host: hostNamed(lab.engine, 'NODE2') });
    lab.after(3 * MINUTE);
    expect(planOf(lab).texts).toEqual(['End the isolation of NODE2']);
    // The cut stays, but there is no longer a fault that could be healed.
    delete lab.engine.world.faults[fault];
    invalidateTable(lab.engine.world.faults);
    expect(planOf(lab).stages).toMatchObject([
      { text: 'Force quorum on NODE1', risk: expect.stringContaining('risks data') },
    ]);
  });

  it('given a corrupt saved state, then the file is restored instead of discarded', () => {
    const lab = openDatacenter('two-node');
    const vm = vmNamed(lab.engine, 'SQL01');
    accepted(lab.engine, 'saveVm', { vm });
    lab.after(3 * MINUTE);
    inject(lab.engine, { kind: 'savedStateCorrupt', vm });
    accepted(lab.engine, 'startVm', { vm });
    lab.after(3 * MINUTE);
    expect(planOf(lab).texts).toEqual(['Restore the saved state file of SQL01', 'Start SQL01']);
  });

  it('given that the only domain controller is in the cluster, then the plan says what is lost and why', () => {
    const lab = openDatacenter('two-node', { servers: [{ name: 'DC', vm: 'FILE01' }] });
    killInTurn(lab, 'NODE1', 'NODE2');
    expect(planOf(lab)).toMatchObject({
      texts: [],
      outlook: expect.stringMatching(
        /^No repair brings back \d virtual machines\. \S+ cannot start because no domain controller responds/,
      ),
    });
  });

  it('given an affinity rule that is hard for only one of two groups, then the other is started after it', () => {
    const drawn = randomHistory('plan-543', PRODUCT_DATACENTERS);
    // With its encrypted virtual machine, the plan would fail the site over instead of repairing it.
    const journal = drawn.journal.filter(
      (it) => it.name !== 'injectFault' || it.args.fault.kind !== 'dataEncrypted',
    );
    const history = { ...drawn, journal, engine: replayed({ ...drawn, journal }) };
    expect(describeDiagnosis(history.engine.world).orders.at(-1)).toMatchObject({
      do: 'startVm',
      vm: 'VM04',
    });
    expect(checkPlan(history)).toMatchObject({ wrong: [], missed: 0 });
  });

  it('given two such groups that both need a manual start, then the hard one goes first although it is smaller', () => {
    const machine = (name: string, ramMB: number, hard: boolean) => ({
      name,
      ramMB,
      guest: 'windows-2022',
      luns: ['Volume1'],
      on: 'HVNODE01',
      possibleOwners: ['HVNODE01'],
      priority: 'none',
      affinityRule: { name: 'Apart', type: 'differentNode', hard },
    });
    const vms = [machine('SOFT', 4096, false), machine('HARD', 2048, true)];
    const lab = openDatacenter('cloud-witness', { vms });
    killInTurn(lab, 'HVNODE02', 'HVNODE01');
    const { orders, lost } = planOf(lab);
    expect(orders.filter((action) => action.do === 'startVm')).toMatchObject([
      { vm: 'HARD' },
      { vm: 'SOFT' },
    ]);
    expect(lost).toEqual([]);
  });

  it.each([
    [7, 1],
    [12, 6],
  ])(
    'given %d of 12 nodes without power, then %d are enough, which is found in 40,000 queue entries',
    (lost, needed) => {
      const lab = openDatacenter('twelve-nodes');
      for (let i = 1; i <= lost; i += 1) inject(lab.engine, { kind: 'nodePowerLoss', host: `host:${i}` });
      lab.after(5 * MINUTE);
      const { mock } = vi.spyOn(Rehearsal.prototype, 'runUntil');
      const { texts, back } = planOf(lab);
      expect([texts.length, back.length]).toEqual([needed, 120]);
      const work = [...new Set(mock.contexts as Rehearsal[])].reduce((sum, play) => sum + play.work, 0);
      expect(work).toBeGreaterThan(0);
      expect(work).toBeLessThanOrEqual(40_000);
    },
  );

  it('given random histories, then each plan keeps its promise, needs every step, and is there if healing would work', () => {
    const kinds = new Set<string>();
    const wrong = Array.from({ length: sampleSize(20, 2_000) }, (_, i) => `plan-${i}`).flatMap((seed) => {
      const checked = checkPlan(randomHistory(seed, PRODUCT_DATACENTERS));
      for (const kind of checked.kinds) kinds.add(kind);
      return [...checked.wrong, ...(checked.missed > 0 ? ['misses a placement'] : [])].map(
        (what) => `${seed}: ${what}`,
      );
    });
    expect(wrong).toEqual([]);
    expect([...kinds]).toEqual(expect.arrayContaining(['healFault', 'startVm']));
  });
});
