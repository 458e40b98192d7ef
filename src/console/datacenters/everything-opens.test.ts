/** Whatever was done in a datacenter, its file, its link and its entry in My datacenters open with the same state. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { sendGoodRequest } from '../../../mocks/testing/good-requests.ts';
import { ACTION_NAMES } from '../../simulation/domain/actions.ts';
import { FAULT_KINDS, type FaultKind } from '../../simulation/domain/faults.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { scenarioIn, type CaseFile } from '../../testing/random-runs/case-file.ts';
import type { IncomingSource } from './datacenter-files.ts';
import { valueOrThrow } from './my-datacenters.ts';
import { createProfile, found, openTab, sample, type Tab } from './testing/browser.ts';

afterEach(() => vi.unstubAllGlobals());

const newTab = async () => openTab(await createProfile().start());

const stateOf = async (tab: Tab) => ({
  hash: valueOrThrow(await tab.until(tab.link.ask('state', {}))).hash,
  actions: (await tab.saved()).past.actions,
  notice: tab.notice(),
});

const open = async (tab: Tab, from: IncomingSource, keep = false) =>
  tab.until(tab.files.open(await found(tab.files, from), keep));

/** Returns the present state of the datacenter, and its state after each way of saving and opening it. */
const statesAfterSaving = async (tab: Tab) => {
  // The notice about a refused order of the file is not saved, and opening must bring no other.
  const present = { ...(await stateOf(tab)), notice: null };
  const { file } = (await tab.files.fileExportRequest().real()) as { file: Blob };
  const hash = new URL((await tab.files.link()) as string).hash;

  await open(tab, { type: 'read', bytes: sample('bare-hosts.json') }, true);
  const [entry] = await tab.files.mine.list();
  await tab.until(tab.files.mine.openKept(entry.id));
  const kept = await stateOf(tab);

  await open(tab, { type: 'read', bytes: file });
  const saved = await stateOf(tab);

  await open(tab, { type: 'link', hash });
  return { present, opened: [kept, saved, await stateOf(tab)] };
};

describe.each(ACTION_NAMES)('given that the action %s was executed', (name) => {
  it('when the datacenter is saved and opened in each way, then it has the same state', async () => {
    const { lab } = await sendGoodRequest(name);
    const history = valueOrThrow(await lab.link.ask('saved', { withState: true }));
    expect(history.past.actions.map((action) => action.name)).toContain(name);
    const tab = await newTab();
    await tab.until(tab.files.open({ ok: true, ...history }, false));

    const { present, opened } = await statesAfterSaving(tab);

    expect(present.hash).toEqual(valueOrThrow(await lab.link.ask('state', {})).hash);
    expect(opened).toEqual([present, present, present]);
  });
});

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);
const CASES = readdirSync(SCENARIOS)
  .map((name) => readFileSync(new URL(`${name}/case.json`, SCENARIOS), 'utf8'))
  .toSorted((a, b) => a.length - b.length);

/** Returns the shortest scenario that injects a fault, and the first time at which that is not refused. */
const scenarioWith = (fault: FaultKind): { scenario: Scenario; at: number } => {
  for (const text of CASES.filter((it) => it.includes(`"${fault}"`))) {
    const file = JSON.parse(text) as CaseFile & { expect: { refused?: string; order?: number }[] };
    const place = file.orders?.findIndex(
      (order, i) =>
        order.do === 'injectFault' &&
        order.fault === fault &&
        !file.expect.some((it) => it.refused && (it.order ?? i) === i),
    );
    if (place >= 0) {
      const scenario = scenarioIn(file);
      return { scenario, at: scenario.orders[place].at };
    }
  }
  throw new Error(`no scenario injects ${fault}`);
};

describe.each(FAULT_KINDS)('given that the fault %s was injected', (kind) => {
  it('when the datacenter is saved and opened in each way, then it has the same state', async () => {
    const { scenario, at } = scenarioWith(kind);
    const tab = await newTab();
    await tab.until(tab.files.open({ ok: true, scenario, past: null }, false));
    await tab.advance(at + SECOND);

    const { present, opened } = await statesAfterSaving(tab);

    expect(present.actions.map(({ args }) => args)).toContainEqual({
      fault: expect.objectContaining({ kind }),
    });
    expect(opened).toEqual([present, present, present]);
  });
});
