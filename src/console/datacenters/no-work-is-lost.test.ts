/** Random sequences of everything that opens, keeps or sends a datacenter, against a plain model of the user's work. */
import * as fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { sampleSize } from '../../testing/sample-size.ts';
import type { JournalEntry } from '../../simulation/protocol/commands.ts';
import type { Saved } from '../../simulation/protocol/saved.ts';
import type { IncomingSource } from './datacenter-files.ts';
import { valueOrThrow } from './my-datacenters.ts';
import { createProfile, found, openTab, sample, type Tab } from './testing/browser.ts';

/** A datacenter as its user thinks of it: a name, and the actions of each branch. */
type Work = { name: string; current: string; branches: Record<string, JournalEntry[]> };

const SAMPLES = {
  'reference.json': 'Dell high-availability reference configuration',
  'two-node.json': 'Two nodes on a shared SAS array',
};
const untouched = (name: string): Work => ({ name, current: 'Main', branches: { Main: [] } });
const isSame = (a: Work, b: Work): boolean => JSON.stringify(a) === JSON.stringify(b);

/** `open` is one of `kept` itself while it has an entry, so that an action changes both. */
class Model {
  open = untouched(SAMPLES['reference.json']);
  /** Oldest entry first. */
  kept: Work[] = [];
  sent: { work: Work; from: IncomingSource }[] = [];

  get actions(): JournalEntry[] {
    return this.open.branches[this.open.current];
  }

  replace(next: Work): void {
    const others = [...this.kept, ...Object.values(SAMPLES).map(untouched)];
    if (!others.some((other) => isSame(other, this.open))) this.kept.push(this.open);
    this.open = next;
  }
}

const workIn = ({ scenario, past }: { scenario: Scenario; past: Saved | null }): Work => {
  const branches = past?.branches ?? [{ name: 'Main', past: null }];
  return {
    name: scenario.name,
    current: branches.find((one) => one.past === null)!.name,
    branches: Object.fromEntries(branches.map((one) => [one.name, (one.past ?? past)?.actions ?? []])),
  };
};

const ACTIONS = [
  { name: 'pauseVm', args: { vm: 'vm:1' } },
  { name: 'resumeVm', args: { vm: 'vm:1' } },
  { name: 'saveVm', args: { vm: 'vm:2' } },
  { name: 'quickMigrate', args: { vm: 'vm:3', to: 'host:2' } },
  { name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host: 'host:1' } } },
  { name: 'healEverything', args: {} },
] as const;

const startUser = async () => {
  const profile = createProfile();
  const model = new Model();
  let build = 1;
  let names = 0;
  let tab: Tab = await openTab(await profile.start(`build ${build}`));
  const entries = async () => (await tab.files.mine.list()).toSorted((a, b) => a.id - b.id);
  /** Runs a step on one of the entries, if there is any. */
  const onEntry =
    (step: (entry: Awaited<ReturnType<typeof entries>>[number], work: Work) => Promise<void>) =>
    async (pick: number) => {
      const all = await entries();
      if (all.length > 0) await step(all[pick % all.length], model.kept[pick % all.length]);
    };
  const reload = async () => void (tab = await openTab(await profile.start(`build ${build}`)));

  const steps = {
    act: async (pick: number) => {
      await tab.advance(1_000 * (1 + pick));
      const { name, args } = ACTIONS[pick % ACTIONS.length];
      const { at } = (await tab.saved()).past;
      if ((await tab.link.send(name, args)).ok) model.actions.push({ at, name, args } as JournalEntry);
    },
    branch: async (pick: number) => {
      const asOf = Math.floor((await tab.saved()).past.at / (1 + (pick % 3)));
      const name = `Branch ${(names += 1)}`;
      valueOrThrow(await tab.link.timeline('fork', { name, asOf }));
      model.open.branches[name] = model.actions.filter(({ at }) => at <= asOf);
      model.open.current = name;
    },
    openSample: async (pick: number) => {
      const [file, name] = Object.entries(SAMPLES)[pick % 2];
      expect(await tab.files.openFile(sample(file), true)).toMatchObject({ ok: true });
      model.replace(untouched(name));
    },
    reopen: onEntry(async ({ id }, work) => {
      expect(await tab.files.mine.openKept(id)).toMatchObject({ ok: true });
      model.replace(work);
    }),
    duplicate: onEntry(async (entry, work) => {
      await tab.files.mine.duplicate(entry);
      model.kept.push({ ...structuredClone(work), name: `${work.name.slice(0, 93).trim()} (copy)` });
    }),
    rename: onEntry(async ({ id }, work) => {
      work.name = `Rehearsal ${(names += 1)}`;
      await tab.files.mine.rename(id, work.name);
    }),
    delete: onEntry(async ({ id }, work) => {
      await tab.files.mine.remove(id);
      model.kept = model.kept.filter((other) => other !== work);
    }),
    startOver: async () => {
      valueOrThrow(await tab.link.startAgain());
      Object.assign(model.open, untouched(model.open.name));
    },
    save: async () => {
      await tab.files.save();
      const { name, bytes } = profile.downloads.at(-1)!;
      expect(name).toBe(`${model.open.name}.failover-lab`);
      model.sent.push({ work: structuredClone(model.open), from: { type: 'read', bytes } });
    },
    link: async () => {
      const { hash } = new URL((await tab.files.link()) as string);
      const work = { ...untouched(model.open.name), branches: { Main: [...model.actions] } };
      model.sent.push({ work, from: { type: 'link', hash } });
    },
    receive: async (pick: number) => {
      if (model.sent.length === 0) return;
      const { work, from } = model.sent[pick % model.sent.length];
      expect(await tab.files.open(await found(tab.files, from), true)).toMatchObject({ ok: true });
      model.replace(structuredClone(work));
    },
    reload,
    update: () => ((build += 1), reload()),
  };

  /** The open datacenter and every entry contain what the model says, and no message was needed. */
  const check = async () => {
    await tab.link.transport({ kind: 'pause' });
    await tab.advance(0);
    expect(workIn(await tab.saved())).toEqual(model.open);
    expect(tab.notice()).toBeNull();
    const all = await entries();
    expect(all.map(({ name }) => name)).toEqual(model.kept.map(({ name }) => name));
    expect(all.map(({ isOpen }) => isOpen)).toEqual(model.kept.map((work) => work === model.open));
  };

  const checkEveryEntry = async () => {
    for (let place = 0; place < model.kept.length; place += 1) {
      await steps.reopen(place);
      await check();
    }
  };
  return { steps, check, checkEveryEntry };
};

type Step = keyof Awaited<ReturnType<typeof startUser>>['steps'];
const WEIGHTS: Record<Step, number> = {
  act: 6,
  branch: 2,
  openSample: 3,
  reopen: 5,
  duplicate: 2,
  rename: 2,
  delete: 1,
  startOver: 1,
  save: 1,
  link: 2,
  receive: 3,
  reload: 1,
  update: 2,
};
const anyStep = fc.constantFrom(
  ...Object.entries(WEIGHTS).flatMap(([step, weight]) => Array<Step>(weight).fill(step as Step)),
);
const sequences = fc.array(fc.tuple(anyStep, fc.nat(11)), { maxLength: 30, size: 'max' });

const expectNothingLost = async (sequence: (readonly [Step, number])[]) => {
  const { steps, check, checkEveryEntry } = await startUser();
  for (const [step, pick] of sequence) {
    await steps[step](pick);
    await check();
  }
  await checkEveryEntry();
};

afterEach(() => vi.unstubAllGlobals());

it('given any sequence of steps, when it is played, then only Delete and Start over lose anything', () =>
  fc.assert(
    fc.property(sequences, (sequence) => expectNothingLost(sequence)),
    { numRuns: sampleSize(10, 400) },
  ));

it.each<[string, Step[]]>([
  ['its entry is opened', ['act', 'openSample', 'reopen', 'act', 'branch', 'reopen', 'openSample']],
  ['its entry is duplicated', ['act', 'openSample', 'reopen', 'branch', 'duplicate', 'openSample']],
  ['its link is followed after an update', ['act', 'update', 'link', 'openSample', 'receive']],
  ['it came by link and is sent on', ['act', 'link', 'update', 'receive', 'link', 'receive']],
  ['it is renamed and saved', ['act', 'openSample', 'reopen', 'rename', 'reload', 'save']],
  ['it is opened from its file again and again', ['act', 'save', 'receive', 'receive', 'openSample']],
])('given work in a datacenter, when %s, then the work is there once', (_, steps) =>
  expectNothingLost(steps.map((step) => [step, 0])),
);
