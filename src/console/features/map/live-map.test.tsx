import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { useState } from 'react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { readFileSync } from 'node:fs';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { scenarioIn } from '../../../testing/random-runs/case-file.ts';
import type { Shape } from '../../../simulation/engine/testing/datacenters.ts';
import { hostNamed, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { applyStatus } from '../../store/datacenter-store.ts';
import { ActionList } from '../../ui/menus/action-list.tsx';
import { writeStored } from '../../ui/stored.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { openConsole } from '../faults/testing/console.tsx';
import { DetailsLine } from './selection-details.tsx';
import { useLiveMap, type LiveMapProps } from './use-live-map.tsx';

beforeEach(() => {
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(850);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(480);
});
afterEach(() => {
  cleanup();
  writeStored('map.layers', {});
  vi.restoreAllMocks();
});

const opened = (shape: Shape | Scenario = { nodes: 4, vmsPerNode: 2 }, first: string | null = null) => {
  const console = openConsole(shape);
  const goTo = vi.fn<ViewProps['goTo']>();
  const onAction = vi.fn<(id: string, isMenu: boolean) => void>();
  const onSelect = vi.fn<ViewProps['onSelect']>();
  const onDetails = vi.fn<() => void>();
  const menuOf: LiveMapProps['menuOf'] = (id, isMenu) => (show) =>
    show([{ id: 'own', label: 'Action of its view', run: () => onAction(id, isMenu) }]);
  const Windowed = () => {
    const [selected, setSelected] = useState(first);
    const { picture, selection } = useLiveMap({
      selected,
      onSelect: (id) => {
        onSelect(id);
        setSelected(id);
      },
      goTo,
      onDetails,
      onResume: () => {},
      onCommand: () => {},
      menuOf,
    });
    return (
      <>
        {picture}
        {selection && <ActionList {...selection} />}
        <section aria-label="Details">{selection?.details ?? <DetailsLine selected={null} />}</section>
      </>
    );
  };
  console.render(<Windowed />);
  const killNode = (name: string) => {
    kill(console.engine, name);
    console.show();
  };
  return { ...console, killNode, goTo, onAction, onSelect, onDetails };
};

const stage = () => within(screen.getByRole('toolbar', { name: 'Map of the datacenter' }));
const thing = (name: RegExp) => stage().getByRole('button', { name });
const card = () => within(screen.getByRole('toolbar', { name: /^Card of/ }));
const entries = () =>
  card()
    .getAllByRole('button')
    .map(({ textContent }) => textContent);
const choose = (name: string) => fireEvent.click(card().getByRole('button', { name }));
const details = () => screen.getByRole('region', { name: 'Details' }).textContent;

describe('the map at rest', () => {
  it('given a cluster, then hosts, VMs and LUNs have names that include their state', () => {
    opened();
    expect(thing(/^NODE1, Up, 1 vote, 2 virtual machines/)).toBeTruthy();
    expect(thing(/^VM01 on NODE1, Running, 2 GB/)).toBeTruthy();
    expect(thing(/^LUN01, Online on NODE1, used by VM01/)).toBeTruthy();
    expect(thing(/^Witness disk, 1 vote/)).toBeTruthy();
    expect(thing(/^Quorum of CLUSTER1: 5 of 5 votes/)).toBeTruthy();
  });

  it('given the disks are hidden, then they stay hidden until one is selected', async () => {
    opened();
    fireEvent.contextMenu(screen.getByRole('toolbar'));
    fireEvent.click(await screen.findByRole('menuitem', { name: 'Layers' }));
    fireEvent.click(await screen.findByRole('menuitemcheckbox', { name: 'Disks' }));
    cleanup();
    opened();
    expect(stage().queryByRole('button', { name: /^LUN/ })).toBeNull();
    cleanup();
    opened(undefined, 'lun:2');
    expect(thing(/^LUN01/).getAttribute('aria-pressed')).toBe('true');
  });
});

describe('focus and selection', () => {
  it('given the picture, then one thing of it is a tab stop, which follows the focus', () => {
    opened();
    const stops = () =>
      stage()
        .getAllByRole('button')
        .filter(({ tabIndex }) => tabIndex === 0);
    expect(stops()).toEqual([thing(/^NODE1/)]);
    act(() => thing(/^NODE1/).focus());
    fireEvent.keyDown(document.activeElement!, { key: 'End' });
    expect(document.activeElement).toBe(thing(/^LUN08/));
    expect(stops()).toEqual([document.activeElement]);
  });

  it('given the focus on a virtual machine, when it fails over, then the focus goes with it', () => {
    const { killNode, runUntil } = opened();
    act(() => thing(/^VM02/).focus());
    killNode('NODE2');
    runUntil(30_000);
    expect(document.activeElement).toBe(thing(/^VM02 on NODE[134]/));
  });

  it('given an object, when it is double-clicked, then its view opens, and so does the cluster for a click on its votes', () => {
    const { goTo } = opened();
    fireEvent.click(thing(/^Quorum of CLUSTER1/));
    expect(goTo).toHaveBeenLastCalledWith('hosts', 'cluster:1');
    fireEvent.click(thing(/^NODE2/));
    fireEvent.doubleClick(thing(/^NODE2/));
    expect(goTo).toHaveBeenLastCalledWith('hosts', 'host:2');
  });

  it('given a thing, when it is pressed, then it is selected and described below; Escape deselects it', () => {
    const { onSelect, engine } = opened();
    fireEvent.click(thing(/^VM01/));
    expect(onSelect).toHaveBeenLastCalledWith(vmNamed(engine, 'VM01'));
    expect(thing(/^VM01/).getAttribute('aria-pressed')).toBe('true');
    expect(details()).toMatch(/^VM01 Running Node NODE1 Disks LUN01/);
    fireEvent.keyDown(thing(/^VM01/), { key: 'Escape' });
    expect(onSelect).toHaveBeenLastCalledWith(null);
  });
});

describe('what can be done from the map', () => {
  it.each([
    ['Shift+F10', () => fireEvent.keyDown(thing(/^NODE2/), { key: 'F10', shiftKey: true })],
    ['the menu key', () => fireEvent.keyDown(thing(/^NODE2/), { key: 'ContextMenu' })],
    ['a right click', () => fireEvent.contextMenu(thing(/^NODE2/))],
  ])('given a host, when its menu is opened by %s, then it is the menu of its view', async (_, open) => {
    const { onAction, engine } = opened();
    open();
    fireEvent.click(await screen.findByRole('menuitem', { name: 'Action of its view' }));
    expect(onAction).toHaveBeenCalledWith(hostNamed(engine, 'NODE2'), true);
  });

  it.each([
    [/^Cable from NODE2 to Private/, 'Fail network adapter', 'Replace network adapter', 'Cut'],
    [/^Switch Private/, 'Take network down', 'Repair the switch', 'Switch failed'],
    [/^Storage paths of NODE3/, 'Cut all storage paths', 'Reconnect all storage paths', 'No path to storage'],
  ])('given %s, then it is broken by its menu and repaired on its card', async (name, inject, heal, word) => {
    const { engine } = opened();
    fireEvent.click(thing(/^Networks of CLUSTER1/));
    fireEvent.click(await screen.findByRole('menuitem', { name: 'Private' }));
    fireEvent.keyDown(thing(name), { key: 'F10', shiftKey: true });
    fireEvent.click(await screen.findByRole('menuitem', { name: inject }));
    await waitFor(() => expect(details()).toContain(word));
    expect(thing(name).dataset.state).toBe('failed');
    fireEvent.click(thing(name));
    choose(heal);
    await waitFor(() => expect(document.querySelector('[data-state=failed]')).toBeNull());
    expect(engine.world.faults).toEqual({});
  });

  it('given a tile, when it is dragged onto another host, then its downtime is shown, and the drop begins a quick migration', async () => {
    const { engine } = opened();
    vi.spyOn(thing(/^NODE3/).parentElement!, 'getBoundingClientRect').mockReturnValue(
      new DOMRect(400, 0, 200, 300),
    );
    const drag = (type: 'pointerDown' | 'pointerMove' | 'pointerUp', x: number, y: number) =>
      fireEvent[type](thing(/^VM01/), { button: 0, pointerId: 1, clientX: x, clientY: y });
    drag('pointerDown', 20, 200);
    drag('pointerMove', 60, 240);
    drag('pointerMove', 440, 90);
    expect(screen.getByText(/VM01: quick migration/)).toBeTruthy();
    const forecastText = (await screen.findByText(/of downtime/)).textContent;
    drag('pointerUp', 0, 0);
    await waitFor(() => expect(thing(/^VM01 on NODE1, Saving/)).toBeTruthy());
    expect(Object.values(engine.world.migrations)).toMatchObject([{ to: hostNamed(engine, 'NODE3') }]);
    engine.runUntil(120_000);
    const [{ from, to }] = engine.world.vms[vmNamed(engine, 'VM01')].pastOutages;
    expect(forecastText).toMatch(
      new RegExp(
        `^About ${Math.round((to! - from) / 1_000)} s of downtime\\. (People wait about|The users of services do not)`,
      ),
    );
  });

  it('given a drag, when Escape is pressed or it ends beside a host, then nothing is requested', () => {
    const { engine } = opened();
    const at = (x: number, y: number) => ({ button: 0, pointerId: 1, clientX: x, clientY: y });
    fireEvent.pointerDown(thing(/^VM01/), at(20, 200));
    fireEvent.pointerMove(thing(/^VM01/), at(300, 200));
    expect(screen.getByText(/^VM01:/)).toBeTruthy();
    fireEvent.keyDown(window, { key: 'Escape' });
    expect(screen.queryByText(/^VM01:/)).toBeNull();
    fireEvent.pointerUp(thing(/^VM01/), at(300, 200));
    expect(Object.keys(engine.world.migrations)).toEqual([]);
  });

  it('given a window that only watches, then nothing can be dragged', () => {
    const { store } = opened();
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    fireEvent.pointerDown(thing(/^VM01/), { button: 0, clientX: 20, clientY: 200 });
    fireEvent.pointerMove(thing(/^VM01/), { clientX: 300, clientY: 200 });
    expect(screen.queryByText(/^VM01:/)).toBeNull();
  });
});

describe('cards', () => {
  it.each([
    [/^NODE2/, 'Kill node (power loss)', 'Restore power'],
    [/^LUN01/, 'Remove the LUN from all hosts', 'Present the LUN again'],
    [/^Witness/, 'Fail the witness disk', 'Repair the witness disk'],
    [/^MD3000i/, 'Turn the array off', 'Turn the array on'],
  ])('given %s, then two clicks break it, and two repair it', async (name, inject, heal) => {
    const { engine, show } = opened();
    const faults = () => Object.keys(engine.world.faults).length;
    fireEvent.click(thing(name));
    expect(entries().length).toBeLessThanOrEqual(4);
    choose(inject);
    await waitFor(() => expect(faults()).toBe(1));
    show();
    fireEvent.click(thing(name));
    expect(entries()[0]).toBe(heal);
    expect(entries()).not.toContain(inject);
    choose(heal);
    await waitFor(() => expect(faults()).toBe(0));
  });

  it.each([
    ['2008', 'Quick migrate to'],
    ['2008R2', 'Live migrate to'],
  ] as const)(
    'given a machine on %s, then free room offers its move with the downtime that follows',
    async (os, way) => {
      const { engine } = opened({ nodes: 4, vmsPerNode: 2, os });
      fireEvent.click(thing(/^VM01/));
      expect(entries()).toEqual([way, 'Crash the guest (blue screen)', 'Connect', 'Show details']);
      expect(await stage().findAllByText('Move here')).toHaveLength(3);
      const here = await stage().findByRole('button', { name: /^Move here: VM01 to NODE3\. About/ });
      const forecastText = here.title;
      fireEvent.click(here);
      await waitFor(() => expect(Object.values(engine.world.migrations)).toMatchObject([{ to: 'host:3' }]));
      engine.runUntil(120_000);
      const [{ from, to }] = engine.world.vms[vmNamed(engine, 'VM01')].pastOutages;
      expect(forecastText).toMatch(
        new RegExp(
          `^About ${Math.round((to! - from) / 1_000)} s of downtime\\. (People wait about|The users of services do not)`,
        ),
      );
    },
  );

  it('given an open card, then it keeps its entries, arrows move in it, and Escape returns to its object', () => {
    const { killNode } = opened();
    fireEvent.click(thing(/^NODE2/));
    killNode('NODE2');
    fireEvent.keyDown(document.activeElement!, { key: 'ArrowDown' });
    expect(document.activeElement?.textContent).toBe('Kill node (power loss)');
    fireEvent.keyDown(document.activeElement!, { key: 'Escape' });
    expect(screen.queryByRole('toolbar', { name: /^Card of/ })).toBeNull();
    expect(document.activeElement).toBe(thing(/^NODE2/));
  });

  it('given a window that only watches, then a card has only its details, and no room is offered', () => {
    const { store, onDetails } = opened();
    act(() => applyStatus(store, { kind: 'read-only', reason: 'Another window has it.' }));
    fireEvent.click(thing(/^VM01/));
    expect(
      card()
        .getAllByRole('button')
        .map((one) => one.getAttribute('aria-disabled')),
    ).toEqual(['true', 'true', 'false', 'false']);
    expect(screen.queryByText('Move here')).toBeNull();
    choose('Show details');
    expect(onDetails).toHaveBeenCalled();
  });
});

describe('what happens on the map', () => {
  it('given a quick migration, then tile, line and seconds show it until it runs in its new place', () => {
    const { engine, runUntil } = opened();
    engine.order('quickMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    runUntil(5_000);
    expect(thing(/^VM01 on NODE1, Saving \d+ %/)).toBeTruthy();
    expect(details()).toMatch(/Saving 5 s \/ /);
    runUntil(120_000);
    expect(thing(/^VM01 on NODE2, Running/)).toBeTruthy();
    expect(details()).toMatch(
      /^VM01 Migrated to NODE2 Saving (\d+ s) \/ \1 Moving disk ([\d.]+ s) \/ \2 Restoring (\d+ s) \/ \3 /,
    );
    runUntil(720_000);
    expect(details()).toBe('');
  });

  it('given a live migration, then its tile runs on and is copied, and the pause has its own seconds', () => {
    const { engine, runUntil } = opened({ nodes: 4, vmsPerNode: 2, os: '2008R2' });
    engine.order('liveMigrate', { vm: vmNamed(engine, 'VM01'), to: hostNamed(engine, 'NODE2') });
    runUntil(5_000);
    expect(thing(/^VM01 on NODE1, Running, live migration, round 1, \d+ %/)).toBeTruthy();
    expect(stage().getByText(/^Memory, round 1/)).toBeTruthy();
    expect(details()).toMatch(/Copying 5 s \/ /);
    runUntil(120_000);
    expect(thing(/^VM01 on NODE2, Running/)).toBeTruthy();
    expect(details()).toContain('Pause 1 s / 1 s');
  });

  it('given a dead node, then it counts as missed, loses its vote, and its VMs boot elsewhere', () => {
    const { killNode, runUntil } = opened();
    killNode('NODE2');
    runUntil(3_000);
    expect(thing(/^NODE2, No power, 1 vote/)).toBeTruthy();
    expect(thing(/^NODE2.*3 of 5 heartbeats missed/)).toBeTruthy();
    expect(thing(/^VM02 on NODE2, Down/)).toBeTruthy();
    runUntil(30_000);
    expect(thing(/^NODE2, Down, no power, no vote/)).toBeTruthy();
    expect(screen.getByText('4 of 5 votes, 3 needed')).toBeTruthy();
    expect(thing(/^VM02 on NODE[134], Booting \d+ %.*cold boot, memory lost/)).toBeTruthy();
    expect(screen.getByTitle('NODE2: Down, no vote')).toBeTruthy();
  });

  it('given a guest cluster, then a tie joins its nodes, and says where the application is while one is lost', () => {
    const { killNode, runUntil } = opened({ nodes: 2, vmsPerNode: 1, guests: {} });
    const tie = () =>
      stage()
        .getByRole('img', { name: /^Guest cluster/ })
        .getAttribute('aria-label');
    expect(tie()).toMatch(/: Active on VM01$/);
    killNode('NODE1');
    runUntil(1_000);
    expect(tie()).toMatch(/: Down on VM01$/);
    runUntil(60_000);
    expect(tie()).toMatch(/: Active on VM02, partner down$/);
  });

  it('given too few votes, then the frame says that the cluster is down', () => {
    const { killNode, runUntil } = opened({ nodes: 2, vmsPerNode: 1, quorumModel: 'NM' });
    killNode('NODE2');
    runUntil(10_000);
    expect(screen.getByText(/^No quorum: \d of 2 votes, 2 needed/)).toBeTruthy();
    expect(stage().getAllByRole('button', { name: /^VM0\d on NODE\d, Down/ })).toHaveLength(2);
  });

  it('given a node that was forced beside the majority, then it is not shown as stopped', () => {
    const { engine, runUntil } = opened({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM' });
    engine.order('injectFault', { fault: { kind: 'partition', host: 'host:3' } });
    runUntil(120_000);
    expect(engine.order('forceQuorum', { host: 'host:3' }).ok).toBe(true);
    runUntil(240_000);
    expect(thing(/^NODE3, Running by force/)).toBeTruthy();
  });
});

describe('a service', () => {
  const REFERENCE = scenarioIn(
    JSON.parse(readFileSync('public/datacenters/reference.json', 'utf8')) as { orders: [] },
  );
  const onPath = () =>
    Array.from(document.querySelectorAll('.map-on-path'), ({ textContent }) => textContent).toSorted();

  it('given a click on its tile, then its machines and their database light up, and its card leads to them', async () => {
    const { goTo, engine } = opened(REFERENCE);
    fireEvent.click(await stage().findByRole('button', { name: /^Order processing: Available/ }));
    expect(onPath()).toEqual(['VM-APP01', 'VM-APP02', 'VM-SQL01']);
    expect(document.querySelectorAll('.flow-wires .flow-chosen')).toHaveLength(3);
    expect(entries()).toEqual(['Runs on VM-APP01, VM-APP02', 'Needs VM-SQL01', 'Show details']);
    await card().findByText(/33\susers\. An hour down costs \$\d+\./);
    choose('Needs VM-SQL01');
    expect(goTo).toHaveBeenLastCalledWith('virtual-machines', vmNamed(engine, 'VM-SQL01'));
    choose('Show details');
    expect(goTo).toHaveBeenLastCalledWith('services', 'Order processing');
    fireEvent.keyDown(document.activeElement!, { key: 'Escape' });
    expect(onPath()).toEqual([]);
    expect(document.activeElement).toBe(thing(/^Order processing/));
  });

  it('given a click on the last tile, then its card also leads to the other services', async () => {
    const { goTo } = opened(REFERENCE);
    fireEvent.click((await stage().findByText(/^\d more$/)).closest('button')!);
    fireEvent.click(card().getByRole('button', { name: /^\d\sother services$/ }));
    expect(goTo).toHaveBeenLastCalledWith('services', null);
  });
});

describe('hundreds of hosts', () => {
  it('given a failed switch, then it is drawn above the boxes, which are at risk', () => {
    const { engine, show } = opened({ nodes: 24, vmsPerNode: 1 });
    engine.order('injectFault', { fault: { kind: 'networkDown', network: 'network:2' } });
    show();
    expect(thing(/^Switch Private/).dataset.state).toBe('failed');
    expect(thing(/^NODE7, Up, No link to Private/)).toBeTruthy();
  });

  it('given more hosts than there is room for, then each is one box by its state', () => {
    const { killNode, onSelect, engine } = opened({ nodes: 24, vmsPerNode: 1 });
    killNode('NODE7');
    expect(stage().queryByRole('button', { name: /^VM/ })).toBeNull();
    fireEvent.click(screen.getByRole('button', { name: /^NODE7, No power/ }));
    expect(onSelect).toHaveBeenCalledWith(hostNamed(engine, 'NODE7'));
    expect(screen.getByText('25 of 25 votes, 13 needed')).toBeTruthy();
  });
});
