import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import { FAULT_CATALOGUE } from '../../simulation/domain/faults.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { kill, vmNamed } from '../../simulation/engine/testing/run.ts';
import { disconnect } from '../../console/store/window/connection.ts';
import { productDatacenter } from '../../testing/datacenters/product-datacenters.ts';
import { NoticesProvider, useNotify } from '../../console/ui/layout/notices.tsx';
import { openConsole } from '../../console/features/faults/testing/console.tsx';
import { Presentation } from './presentation.tsx';
import type { StoryLibrary } from './use-story.ts';
import { withPanes } from '../../console/features/map/testing/drawn.tsx';

const unused = () => Promise.reject(new Error('not part of these tests'));
const library: StoryLibrary = {
  stories: [],
  open: unused,
  toConsole: unused,
  toCost: () => {},
  onWatched: () => {},
  leading: [],
  aliases: new Map(),
  FiguresDialog: () => null,
};

const root = Object.assign(document.createElement('div'), { id: 'root' });
afterEach(() => {
  cleanup();
  root.remove();
});

function Refuse() {
  const notify = useNotify();
  const refuse = () => notify({ kind: 'error', title: 'Refused', text: 'NODE1 is off.', about: 'now' });
  return <button type="button" aria-label="Refuse" onClick={refuse} />;
}

const opened = (given: Parameters<typeof openConsole>[0] = { nodes: 4, vmsPerNode: 1 }) => {
  document.body.append(root);
  const console = openConsole(given);
  console.render(
    <NoticesProvider>
      <Refuse />
      <Presentation library={library} selected={null} onClose={() => {}} />
    </NoticesProvider>,
  );
  const faults = () => Object.values(console.engine.world.faults).map(({ fault }) => fault.kind);
  return { ...console, faults };
};

const press = (key: string) => fireEvent.keyDown(document.activeElement!, { key });
const click = (group: string | RegExp, name: string | RegExp, role = 'toolbar') =>
  fireEvent.click(within(screen.getByRole(role, { name: group })).getByRole('button', { name }));
const pick = (name: RegExp) => click('Parts of the datacenter', name);
const choose = (name: string | RegExp) => click(/^Card of/, name);
const request = async (name: string) => {
  press('Escape');
  await act(async () => click(name === 'Repair everything' ? 'Bring back' : 'Break', name, 'region'));
};

withPanes();

describe('a request from the audience', () => {
  it('given a connected machine, when the presenter types keys of the stage, then they go into its note', async () => {
    const { engine } = opened();
    onTestFinished(disconnect);
    pick(/^VM01/);
    choose('Connect');
    const note = screen.getByRole('textbox', { name: 'Note' });
    expect(['b', 'q', ' '].map((key) => fireEvent.keyDown(note, { key }))).toEqual([true, true, true]);
    fireEvent.change(note, { target: { value: 'bq ' } });
    fireEvent.blur(note);
    await waitFor(() => expect(engine.world.vms['vm:1'].note?.text).toBe('bq '));
  });

  it.each([
    [/^NODE2/, 'nodePowerLoss'],

    [/^Networks of/, 'networkDown'],
    [/^MD3000i/, 'arrayDown'],
    [/^Witness/, 'lunLost'],
  ] as const)('given a click on %s, then its card injects %s, and then repairs it', async (name, kind) => {
    const { faults } = opened();
    pick(name);
    choose(FAULT_CATALOGUE[kind].inject);
    await waitFor(() => expect(faults()).toEqual([kind]));
    const { heal } = FAULT_CATALOGUE[kind];
    if (heal === null) return;
    pick(name);
    choose(heal);
    await waitFor(() => expect(faults()).toEqual([]));
  });

  it('given the card of a machine, when it is to move, then the hosts are offered in the card', async () => {
    const { engine } = opened();
    pick(/^VM01/);
    choose('Quick migrate to');
    choose('NODE3');
    await waitFor(() => expect(engine.world.vms[vmNamed(engine, 'VM01')].migration).not.toBeNull());
  });

  it('given a machine that cannot migrate live, then its card offers a quick migration in its place, and closes with it', async () => {
    const { engine } = opened({ nodes: 4, vmsPerNode: 1, os: '2008R2' });
    const vm = engine.world.vms[vmNamed(engine, 'VM01')];
    for (const nic of engine.world.hosts[vm.lastHost].nics) nic.subnet = '10.99.0.0/24';
    pick(/^VM01/);
    await screen.findByRole('button', { name: 'Quick migrate to' });
    choose('Quick migrate to');
    choose('NODE3');
    await waitFor(() => expect(Object.values(engine.world.migrations)).toMatchObject([{ live: null }]));
    expect(screen.queryByRole('toolbar', { name: /^Card of/ })).toBeNull();
  });

  it('given an arrow key, then the focus is in the picture, and Esc closes a card and not the stage', () => {
    opened();
    press('ArrowRight');
    const host = document.activeElement!;
    expect(host.getAttribute('title')).toMatch(/^NODE1/);
    fireEvent.click(host);
    press('Escape');
    expect(screen.queryByRole('toolbar', { name: /^Card of/ })).toBeNull();
    expect(document.activeElement).toBe(host);
  });

  it.each([
    ['A host', ['nodePowerLoss']],
    ['Two hosts', ['nodePowerLoss', 'nodePowerLoss']],
    ['A switch', ['networkDown']],
    ['An array', ['arrayDown']],
    ['A site', ['sitePowerLoss']],
  ])('given "%s" in the menu, then that breaks, and Repair fixes it', async (name, kinds) => {
    const { faults } = opened();
    await request(name);
    await waitFor(() => expect(faults()).toEqual(kinds));
    await request('Repair everything');
    await waitFor(() => expect(faults()).toEqual([]));
  });

  it('given nothing to repair, then the menu stays and says so', async () => {
    opened();
    await request('Repair everything');
    expect(screen.getByRole('alert').textContent).toBe('Nothing is broken.');
  });

  it('given a refusal, then the foot shows it, and the picture stays', () => {
    opened();
    fireEvent.click(screen.getByRole('button', { name: 'Refuse' }));
    expect(document.querySelector('.stage-foot [role=alert]')?.textContent).toBe('NODE1 is off.');
    expect(document.querySelector('.stage-picture')).not.toBeNull();
  });
});

describe('given a lost site', () => {
  const lost = () => {
    const lab = opened(productDatacenter('two-sites'));
    lab.engine.runUntil(10 * MINUTE);
    lab.engine.order('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
    lab.runUntil(12 * MINUTE);
    return { ...lab, failover: () => lab.engine.world.sites['site:1'].failover };
  };

  it('when Next is pressed, then the menu opens at the plan, and says what a failover loses before it starts one', async () => {
    const { failover } = lost();
    press('PageDown');
    expect(document.activeElement!.textContent).toMatch(/^Carry out the plan/);
    await screen.findByText(/^Restore Site A\./);
    press('PageDown');
    screen.getByText(/^A forced site failover to Site B .* lose no saved work\.$/);
    await act(async () => press('.'));
    await waitFor(() => expect(failover()).toMatchObject({ forced: true, to: 'site:2' }));
  });

  it('when its card is asked to fail over, then it first says what is lost', async () => {
    const { failover } = lost();
    pick(/^Site A/);
    choose('Fail over site');
    await screen.findByText(/will be lost\. Everyone works again/);
    expect(failover()).toBeNull();
    choose('Force the failover of Site A');
    await waitFor(() => expect(failover()).toMatchObject({ forced: true }));
  });

  it('when a drill hides it, then there is no plan, and the card offers both kinds without a forecast', () => {
    const { show } = lost();
    show({ isRedacted: true });
    expect(screen.queryByRole('button', { name: 'Bring back…' })).toBeNull();
    pick(/^Site A/);
    choose('Fail over site');
    expect(screen.getByRole('toolbar', { name: 'Card of Site A' }).textContent).toBe(
      'Site A There is no forecast during a drill.Fail over Site AForce the failover of Site A',
    );
    press('Escape');
    press('Escape');
    expect(screen.getAllByRole('region').map((region) => region.getAttribute('aria-label'))).toEqual([
      'Stories',
      'Stage',
    ]);
  });
});

it('given a running clock, however fast a failover plays, then the sentence is that of a stage opened at that instant', async () => {
  const played = opened(productDatacenter('reference'));
  const sentences = () =>
    screen.getAllByRole('heading', { level: 1, hidden: true }).map((it) => it.textContent);
  kill(played.engine, 'HVNODE02');
  const seen = new Set<string>();
  for (const seconds of [2, 7, 32, 80, 110, 160]) {
    played.runUntil(seconds * SECOND);
    const fresh = played.render(
      <NoticesProvider>
        <Presentation library={library} selected={null} onClose={() => {}} />
      </NoticesProvider>,
    );
    await played.answered();
    const [running, atOnce] = sentences();
    expect(running).toBe(atOnce);
    seen.add(running);
    fresh.unmount();
  }
  expect(seen.size).toBeGreaterThan(3);
});
