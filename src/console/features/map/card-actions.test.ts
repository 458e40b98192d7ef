import { describe, expect, it, vi } from 'vitest';
import type { RunAction } from '../../api-hooks/run-action.tsx';
import { accepted, hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { cardActions, type CardTools } from '../../view-models/picture/card-actions.ts';
import { cardOf } from '../../view-models/picture/card.ts';
import { answered, verdictOf } from '../../view-models/testing/answered.ts';
import { partActions } from './part-actions.ts';
import { carriedOf } from './carried.ts';
import { pictured } from './testing/pictured.ts';
import { narrowed } from './use-drag.ts';

const opened = (readOnly?: string, os: '2008' | '2008R2' | '2025' = '2008', nodes = 4) => {
  const lab = pictured({ nodes, vmsPerNode: 1, os });
  const runAction = vi.fn<RunAction>(async () => true);
  const tools: CardTools = {
    order: runAction,
    onResume: vi.fn<CardTools['onResume']>(),
    onCommand: vi.fn<CardTools['onCommand']>(),
    inject: vi.fn<CardTools['inject']>(),
    readOnly,
    isRedacted: false,
    onConnect: vi.fn<CardTools['onConnect']>(),
  };
  const actions = (id: string) => answered(lab.engine, cardActions(cardOf(lab.state().tables, id)!, tools));
  const carried = (id: string) => {
    const all = carriedOf(lab.state().tables, id);
    return all && narrowed(all, new Map(all.ways.map(({ asks }) => [asks, verdictOf(lab.engine, asks)])));
  };
  const named = (id: string, label: string) => actions(id).find((action) => action.label === label)!;
  return { ...lab, order: runAction, tools, actions, named, carried };
};

it('given a paused node, then its card resumes it, and it receives nothing', () => {
  const lab = opened();
  const host = hostNamed(lab.engine, 'NODE2');
  accepted(lab.engine, 'pauseNode', { host });
  lab.after(1_000);
  lab.named(host, 'Resume node').run?.();
  expect(lab.tools.onResume).toHaveBeenCalledWith(host);
  const targets = lab.named(vmNamed(lab.engine, 'VM01'), 'Quick migrate to').items ?? [];
  expect(targets.map(({ disabled }) => disabled)).toEqual([
    expect.stringMatching(/^VM01 .*NODE1/),
    expect.stringMatching(/^NODE2 is paused/i),
    undefined,
    undefined,
  ]);
});

describe('what can be done with a virtual machine', () => {
  it('given a node that has lost its storage, then the card says so and the machine cannot be dropped there', () => {
    const lab = opened();
    const [vm, host] = [vmNamed(lab.engine, 'VM01'), hostNamed(lab.engine, 'NODE3')];
    accepted(lab.engine, 'injectFault', { fault: { kind: 'hostStorageLoss', host } });
    lab.after(1_000);
    expect(lab.named(vm, 'Quick migrate to').items![2].disabled).toMatch(/^NODE3 cannot reach LUN/);
    expect(lab.carried(vm)?.targets).toEqual(['host:2', 'host:4']);
  });

  it('given it runs, then it can go to every other node', () => {
    const lab = opened();
    const vm = vmNamed(lab.engine, 'VM01');
    const targets = lab.named(vm, 'Quick migrate to').items ?? [];
    expect(targets.map(({ label }) => label)).toEqual(['NODE1', 'NODE2', 'NODE3', 'NODE4']);
    targets[2].run?.();
    expect(lab.order).toHaveBeenCalledWith('quickMigrate', { vm, to: hostNamed(lab.engine, 'NODE3') });
  });

  it('given a cluster of 2008, then live is out of reach; in one of R2 it is what a drag does', () => {
    const lab = opened();
    const vm = vmNamed(lab.engine, 'VM01');
    expect(lab.actions(vm)[0].label).toBe('Quick migrate to');
    expect(lab.carried(vm)?.order).toBe('quickMigrate');
    const r2 = opened(undefined, '2008R2');
    expect(r2.named(vm, 'Live migrate to').items).toHaveLength(4);
    expect(r2.carried(vm)?.order).toBe('liveMigrate');
  });

  it('given a node in a subnet of its own, which rules out live migration, then a card and a drag use quick migration', () => {
    const lab = opened(undefined, '2008R2');
    const vm = vmNamed(lab.engine, 'VM01');
    const first = () => answered(lab.engine, cardActions(cardOf(lab.state().tables, vm)!, lab.tools))[0];
    expect(first().label).toBe('Live migrate to');
    for (const nic of lab.engine.world.hosts['host:1'].nics) nic.subnet = '10.99.0.0/24';
    expect(first().label).toBe('Quick migrate to');
    first().items![1].run?.();
    expect(lab.order).toHaveBeenCalledWith('quickMigrate', { vm, to: 'host:2' });
    expect(lab.carried(vm)).toMatchObject({ order: 'quickMigrate', targets: ['host:2', 'host:3', 'host:4'] });
  });

  it('given a cluster without quorum, then nothing that it would refuse is offered, and the reason is shown', () => {
    const lab = opened();
    for (const name of ['NODE1', 'NODE2', 'NODE3']) kill(lab.engine, name);
    lab.after(60_000);
    const vm = vmNamed(lab.engine, 'VM01');
    expect(lab.actions(vm)[0].disabled).toMatch(/^CLUSTER1 has no quorum/);
  });

  it('given a migration under way, then it can be carried nowhere', () => {
    const lab = opened();
    const vm = vmNamed(lab.engine, 'VM01');
    expect(lab.carried(vm)?.targets).toHaveLength(3);
    lab.migrate('VM01', 'NODE2');
    lab.after(2_000);
    expect(lab.named(vm, 'Quick migrate to').disabled).toMatch(/That operation must finish first/);
    expect(lab.carried(vm)).toBeNull();
  });
});

it('given 16 nodes, then no menu has more than 12 entries, and each node is in one', () => {
  const lab = opened(undefined, '2008', 16);
  expect(
    lab.named('vm:1', 'Quick migrate to').items?.map(({ label, items }) => [label, items?.length]),
  ).toEqual([
    ['NODE1 to NODE8', 8],
    ['NODE9 to NODE16', 8],
  ]);
});

it('given a window that only watches, then nothing can be requested and the reason is shown', () => {
  const lab = opened('Another window has it.');
  const actions = [...lab.actions('host:1'), ...lab.actions('vm:1')].filter(
    ({ label }) => label !== 'Connect',
  );
  expect(actions.length).toBeGreaterThan(4);
  expect(actions.every(({ disabled }) => disabled === 'Another window has it.')).toBe(true);
});

it('given a drill, then the menu of a part offers no fault', () => {
  const { tools, state } = opened();
  expect(partActions(state().tables, 'network:1', tools)).not.toEqual([]);
  expect(partActions(state().tables, 'network:1', { ...tools, isRedacted: true })).toEqual([]);
});
