import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../simulation/domain/faults.ts';
import type { HostId, VmId } from '../../../simulation/domain/ids.ts';
import { stopsAmong } from '../../../simulation/domain/outages/freezes.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter, type Opened } from '../testing/datacenter.ts';

const MINUTE = 60_000;

const killAll = ({ engine }: Opened, ...names: string[]) => names.map((name) => kill(engine, name).fault);
const healAll = ({ engine }: Opened) => void accepted(engine, 'healEverything', {});
const lines = (lab: Opened) => lab.troubles().map(({ name, text }) => `${name} ${text}`);
const headlineText = (lab: Opened) => `${lab.headline().sentence} ${lab.headline().detail}`;

describe('the headline', () => {
  it('given a clone that is being made, when another node fails, then the clone is not called down', () => {
    const lab = openDatacenter('reference');
    const order = {
      at: 0,
      do: 'cloneVm',
      vm: 'VM-WEB01',
      name: 'NEW',
      host: 'HVNODE03',
      start: true,
    } as const;
    expect(runTimedAction(lab.engine, order).ok).toBe(true);
    killAll(lab, 'HVNODE02');
    lab.after(30_000);
    expect(lab.headline().sentence).toBe('4 machines are unavailable.');
  });

  it('given a failover that is over, when one of its machines is migrated, then nothing is under way again', () => {
    const lab = openDatacenter('reference');
    killAll(lab, 'HVNODE02');
    lab.after(5 * MINUTE);
    expect(lab.outage()).toMatchObject({ state: 'over', back: 4 });
    const [vm] = lab.outage()!.hit;
    const from = lab.engine.world.vms[vm].lastHost;
    const to = ['HVNODE03', 'HVNODE04'].map((name) => hostNamed(lab.engine, name)).find((id) => id !== from)!;
    accepted(lab.engine, 'quickMigrate', { vm, to });
    lab.after(20_000);
    expect(lab.outage()).toMatchObject({ state: 'over', back: 4 });
    expect(lines(lab)).toEqual(['HVNODE02 has no power']);
  });

  it('given quorum that was lost and is back, when a node is isolated later, then only that is shown', () => {
    const lab = openDatacenter('reference');
    killAll(lab, 'HVNODE01', 'HVNODE02', 'HVNODE03');
    lab.after(MINUTE);
    expect(headlineText(lab)).toBe(
      '16 machines are unavailable. HVNODE01 and 2 more lost power, and HVCLUSTER01 has no quorum with 2 of 5 votes.',
    );
    healAll(lab);
    lab.after(60 * MINUTE);
    expect(lab.outage()).toBeNull();
    inject(lab.engine, { kind: 'partition', host: hostNamed(lab.engine, 'HVNODE03') });
    lab.after(20_000);
    expect(headlineText(lab)).toBe(
      '4 machines are unavailable. HVNODE03 was cut off from the rest of the cluster, and 4 machines are restarting.',
    );
  });

  it('given quorum lost, then the cluster is stopped, why, and there is one count for all that is down', () => {
    const lab = openDatacenter('reference');
    killAll(lab, 'HVNODE01');
    lab.after(5 * MINUTE);
    killAll(lab, 'HVNODE02', 'HVNODE03');
    lab.after(MINUTE);
    const outage = lab.outage()!;
    expect(outage).toMatchObject({ state: 'stopped', back: 0 });
    expect(outage.hit).toHaveLength(16);
    expect(lab.nextStep(outage.hit[0]!)).toContain('so that no virtual machine runs on two nodes at once');
    expect(headlineText(lab)).toContain('16 machines are unavailable');
    expect(lines(lab)[0]).toBe('HVCLUSTER01 is down');
    expect(lab.troubles()[0].reason).toMatch(/only 2 of 5 votes, and 3 are needed/);
  });

  it('given a host of no cluster, when it loses power, then no other node is said to do anything about it', () => {
    const lab = openDatacenter('two-node', { clusters: [] });
    killAll(lab, 'NODE1');
    lab.after(5 * MINUTE);
    const outage = lab.outage()!;
    expect(headlineText(lab)).toMatch(
      / are unavailable\. NODE1 lost power, and FILE01 and WEB01 are not highly available\.$/,
    );
    expect(lab.nextStep(outage.hit[0]!)).toMatch(
      /^FILE01 is not highly available, .* while NODE1 has no power/,
    );
    healAll(lab);
    lab.after(10 * MINUTE);
    // It does not start with its host unless its file says so.
    expect(lab.nextStep(outage.hit[0]!)).toMatch(
      /^FILE01 is not highly available, so it is not restarted automatically\. Start/,
    );
  });

  it('given a failover, then its end is good news, and the dead node a risk after the next action', () => {
    const lab = openDatacenter('reference');
    killAll(lab, 'HVNODE02');
    for (let i = 0; i < 60 && lab.outage()?.overAt === null; i += 1) lab.after(5_000);
    expect(lab.headline()).toMatchObject({
      tone: 'good',
      detail: expect.stringContaining(' without their unsaved work'),
    });
    lab.after(10_000);
    accepted(lab.engine, 'createCheckpoint', { vm: 'vm:1', checkpoint: 'Before', description: '' });
    expect(lab.headline()).toMatchObject({ tone: 'warning', sentence: 'HVNODE02 has no power.' });
  });

  it('given a failover that is over, when a guest hangs, then the clock starts again', () => {
    const lab = openDatacenter('reference');
    killAll(lab, 'HVNODE02');
    lab.after(5 * MINUTE);
    inject(lab.engine, { kind: 'guestHang', vm: vmNamed(lab.engine, 'VM-DC01') });
    expect(lab.outage()).toMatchObject({
      since: 5 * MINUTE,
      causes: [{ text: 'VM-DC01 stopped responding' }],
    });
  });

  it('given a node that is still booting, when it loses power again, then no node is said to check quorum', () => {
    const lab = openDatacenter('reference');
    killAll(lab, 'HVNODE02');
    healAll(lab);
    lab.after(4 * MINUTE);
    killAll(lab, 'HVNODE02');
    expect(headlineText(lab)).toMatch(/^HVNODE02 has no power\. All 16 virtual machines are available/);
  });

  it('given a quick migration, then it is shown from its start to its end', () => {
    const lab = openDatacenter('two-node');
    accepted(lab.engine, 'quickMigrate', {
      vm: vmNamed(lab.engine, 'FILE01'),
      to: hostNamed(lab.engine, 'NODE2'),
    });
    const seen = new Set<string>();
    for (let i = 0; i < 30; i += 1) {
      seen.add(lab.headline().sentence);
      lab.after(5_000);
    }
    expect([...seen]).toEqual(['FILE01 is moving to NODE2.', 'FILE01 moved to NODE2.']);
  });

  it('given a failure that takes nothing from users, then there is no headline', () => {
    const lab = openDatacenter('reference');
    inject(lab.engine, { kind: 'diskFailure', array: 'array:1', rebuildMs: 240 * MINUTE });
    lab.after(MINUTE);
    expect(lab.outage()).toBeNull();
  });
});

describe('frozen I/O', () => {
  it('given a coordinator that loses its path to a shared volume, then nothing is said to go down, and nothing does', () => {
    const lab = openDatacenter('r2-shared-volumes');
    const { id: lun, mountedOn } = Object.values(lab.engine.world.luns).find(({ kind }) => kind === 'csv')!;
    inject(lab.engine, { kind: 'lunPathLoss', host: mountedOn!, lun });
    lab.after(1_000);
    expect(lab.headline().sentence).toMatch(/is frozen\.$/);
    expect(lab.explanations()).toMatch(/ frozen\. .*will try to redirect the I\/O through another node\./);
    lab.after(5 * MINUTE);
    expect(stopsAmong(lab.engine.world.outages.past)).toEqual([]);
  });
});

describe('what an administrator can do', () => {
  it('given a LUN that all hosts had lost, when it is back, then its machine can be started at once', () => {
    const lab = openDatacenter('reference');
    const vm = vmNamed(lab.engine, 'VM-SQL01');
    const fault: Fault = { kind: 'lunLost', lun: lab.engine.world.vms[vm].luns[0] };
    const id = inject(lab.engine, fault);
    lab.after(10 * MINUTE);
    accepted(lab.engine, 'healFault', { fault: id });
    lab.after(1_000);
    expect(lab.troubles()).toMatchObject([{ on: vm, remedy: { name: 'startVm', vms: [vm] } }]);
    expect(lab.nextStep(vm)).toMatch(
      /although it could start now\. Start it, or wait until the cluster tries again at /,
    );
  });

  it('given machines that an administrator turned off, then they are listed, and each can be started', () => {
    const lab = openDatacenter('two-node');
    const turnOff = (name: string): VmId => {
      const vm = vmNamed(lab.engine, name);
      accepted(lab.engine, 'turnOffVm', { vm });
      return vm;
    };
    const vm = turnOff('SQL01');
    lab.after(MINUTE);
    expect(lab.troubles()).toMatchObject([
      { name: 'SQL01', text: 'is off', severity: 'note', remedy: { name: 'startVm', vms: [vm] } },
    ]);
    turnOff('WEB01');
    lab.after(MINUTE);
    expect(lines(lab)).toEqual(['SQL01 and WEB01 are off']);
  });

  it('given a host that an administrator shut down, then it can be started', () => {
    const lab = openDatacenter('reference');
    const host: HostId = hostNamed(lab.engine, 'HVNODE04');
    accepted(lab.engine, 'shutDownHost', { host });
    lab.after(30 * MINUTE);
    expect(lab.troubles()).toMatchObject([
      { name: 'HVNODE04', text: 'is shut down', remedy: { name: 'startHost', args: { host } } },
    ]);
  });
});
