/** A datacenter that is sent with neutral names gives nothing away, and behaves like the original. */
import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { hasEnteredMoney } from '../../simulation/domain/business-figures/entered-money.ts';
import { FIGURES_COMMAND } from '../../simulation/domain/business-figures/figure-commands.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { MINUTE } from '../../simulation/domain/units.ts';
import { createEngine, reopenEngine, type Engine } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { WORLD_VERSION } from '../../simulation/engine/kernel/world.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { diceOf, type Dice } from '../../simulation/engine/testing/dice.ts';
import { nextWait, ACTION_GENERATORS } from '../../simulation/engine/testing/random-actions.ts';
import { DISASTER_GENERATORS } from '../../simulation/engine/testing/random-disasters.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { randomScenario } from '../../simulation/engine/testing/random-scenario.ts';
import { renamedTexts, renamer } from '../../lib/format/renamer.ts';
import type { Args, CommandName } from '../../simulation/protocol/commands.ts';
import type { Saved, SavedAction } from '../../simulation/protocol/saved.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import { replacerWith } from '../../simulation/replay/files/neutral/fields.ts';
import { NeutralNames } from '../../simulation/replay/files/neutral/names.ts';
import { renamedDesign } from '../../simulation/replay/files/neutral/renamed-design.ts';
import { sendable } from '../../simulation/replay/files/neutral/sendable.ts';
import { withoutNames } from '../../simulation/replay/files/neutral/without-names.ts';
import { storedEntriesOf, save } from '../../simulation/replay/timeline/saved.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { productDatacenter } from './product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';

const MARK = /zqx|172\.29\.|AC-DE-48/i;

const scenarioOf = (file: unknown): Scenario => {
  const read = parseScenario(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems[0]));
  return read.scenario;
};

const mapped = <T>(value: T, change: (key: string, text: string) => string): T =>
  JSON.parse(JSON.stringify(value), function (key, inner: unknown) {
    if (typeof inner === 'string' && !Array.isArray(this)) return change(key, inner);
    return Array.isArray(inner)
      ? inner.map((one) => (typeof one === 'string' ? change(key, one) : one))
      : inner;
  }) as T;

const NAMING = /^(name|antiAffinity|team|inSet|needsSets|fileServers|virtualCenter|cluster)$/;

/** Marks every name where it is defined and wherever it is used. The first letter shuffles the order of the hosts. */
const marked = (plain: Scenario, dice: Dice): Scenario => {
  const names = new Map<string, string>();
  mapped(plain, (key, text) => {
    if (NAMING.test(key) && !names.has(text))
      names.set(text, `${dice.pick(['a', 'K', 'Z'])}zqx${names.size}`);
    return text;
  });
  const scenario = mapped(plain, (key, text) => {
    if (key === 'subnet')
      return text.replace(/^(\d+)\.(\d+)\.(\d+)/, (_, a, b, c) => `172.29.${(+a + 50 * b + +c) % 256}`);
    if (key === 'share') return `\\\\${names.get(text.split(/[\\ ]+/).find(Boolean)!) ?? 'fs.zqx.com'}\\zqx$`;
    if (['description', 'seed', 'model', 'family'].includes(key)) return `zqx ${text}`;
    return names.get(text) ?? text;
  });
  const assumptions: Scenario['assumptions'] = [{ topic: 'witness', cluster: scenario.clusters[0].name }];
  return scenarioOf(toFile({ ...scenario, assumptions }));
};

const TYPED = /^(name|description|newLun|antiAffinity|inSet|needsSets)$/;

/** Marks what a user types. Other text in an action names something that exists, and has its mark from there. */
const markedArgs = (name: CommandName, args: object): object =>
  mapped(args, (key, text) => {
    if (key === 'mac') return MARK.test(text) || text.startsWith('00-1') ? text : `AC-DE-48${text.slice(8)}`;
    if (key === 'share') return `${text}zqx`;
    const isNew =
      { createCheckpoint: 'checkpoint', addDisk: 'disk', addHost: 'model' }[name as string] === key;
    return (isNew || TYPED.test(key)) && !MARK.test(text) ? `${text}zqx` : text;
  });

const savedOf = (scenario: Scenario, engine: Engine, actions: SavedAction[] = []): Saved => {
  const record = { version: WORLD_VERSION, build: 'b', run: 1, scenario, exact: true };
  return save({ record, entries: storedEntriesOf(actions, 1), engine }, storedForm);
};

/** Without a disaster, most of its actions would only be refused. */
const DRAWN = Object.keys(ACTION_GENERATORS).filter(
  (name) => !(name in DISASTER_GENERATORS),
) as CommandName[];

/** A history of a backup store and random actions, with a branch that ends halfway. */
const lived = (seed: string) => {
  const dice = diceOf(`${seed}/names`);
  const scenario = marked(randomScenario(seed), dice);
  const engine = createEngine(scenario);
  const store: Args<'addBackupStore'> = {
    name: 'NASzqx',
    protection: 'offline',
    firstAt: '03:30',
    machines: ['vm:1'],
  };
  accepted(engine, 'addBackupStore', store);
  const actions: SavedAction[] = [{ at: 0, name: 'addBackupStore', args: store }];
  const act = (tries: number): Saved => {
    for (let i = 0; i < tries; i += 1) {
      engine.runUntil(engine.world.now + Math.min(MINUTE, nextWait(engine, dice)));
      const order = ACTION_GENERATORS[dice.pick(DRAWN)](engine, dice);
      const args = order && markedArgs(order.name, order.args);
      if (order && engine.order(order.name, structuredClone(args) as never).ok)
        actions.push({ at: engine.world.now, name: order.name, args } as SavedAction);
    }
    engine.runUntil(engine.world.now + 1);
    return savedOf(scenario, engine, actions);
  };
  const half = act(40);
  const branches = [
    { id: 'main', name: 'zqx before', forkedAt: 0, past: half },
    { id: 'branch-1', name: 'zqx after', forkedAt: half.at, past: null },
  ];
  return { scenario, engine, past: { ...act(40), branches } };
};

/** All that happened in the datacenter, and to which objects. A copy lacks the entries of money, which change nothing there. */
const eventsOf = ({ world }: Engine) =>
  allEvents(world.history)
    .filter(({ data }) => data?.command !== FIGURES_COMMAND)
    .map(({ at, kind, ids }) => [at, kind, ids]);

const unpacked = (bytes: Uint8Array): string => gunzipSync(bytes).toString();

describe('a datacenter with neutral names', () => {
  it('given random histories with marked names, then no mark is in file or link, and both open and continue as the original', async () => {
    const kinds = new Set<string>();
    for (let number = 0; number < sampleSize(3, 200); number += 1) {
      const seed = `neutral/${number}`;
      const { scenario, engine, past } = lived(seed);
      const before = JSON.stringify([scenario, past]);
      const { title, file, hash, isSame } = await sendable(scenario, past);
      expect.soft(JSON.stringify([scenario, past]), seed).toBe(before);
      expect.soft(before, seed).toMatch(MARK);
      const link = Buffer.from(hash!.slice(hash!.indexOf('=') + 1), 'base64url');
      const sent = [title, unpacked(await file.bytes()), unpacked(link)].join();
      expect
        .soft(new RegExp(`.{0,60}(${MARK.source})`, 'i').exec(MARK.test(sent) ? sent : '')?.[0], seed)
        .toBeUndefined();
      expect.soft(isSame, seed).toBe(true);
      // Lists, reports and scripts show the texts of the state, including the names that the engine has derived.
      const { names, others } = renamedDesign(scenario, past).table();
      const shown = JSON.stringify(renamedTexts(past.state, renamer([...names, ...others])));
      expect.soft(shown.match(new RegExp(`(${MARK.source})[^"]*`, 'gi')), seed).toBeNull();

      const read = await askFiles('read', [file]);
      if (!('past' in read)) throw new Error(`${seed}: ${JSON.stringify(read)}`);
      expect.soft(hasEnteredMoney(read), seed).toBe(false);
      expect(read.past!.branches!.map(({ name }) => name)).toEqual(['Branch 1', 'Branch 2']);
      const { branches: _, ...current } = read.past!;
      expect.soft(await askFiles('readLink', [hash!]), seed).toEqual({
        ...read,
        past: { ...current, state: null },
      });
      const copy = reopenEngine(read.past!.state!, read.scenario);
      for (const one of [engine, copy]) one.runUntil(past.at + 10 * MINUTE);
      expect.soft(eventsOf(copy), seed).toEqual(eventsOf(engine));
      for (const { name } of past.actions) kinds.add(name);
    }
    expect(kinds.size).toBeGreaterThan(40);
  });

  it('given the cases under scenarios/, then their timed actions and expectations lead to the same events', () => {
    const folder = new URL('../../../scenarios/', import.meta.url);
    const cases = readdirSync(folder, { withFileTypes: true }).filter((one) => one.isDirectory());
    for (const { name } of cases.filter((_, i) => i % sampleSize(15, 1) === 0)) {
      const read = parseScenario(JSON.parse(readFileSync(new URL(`${name}/case.json`, folder), 'utf8')));
      if (!read.ok) throw new Error(`${name}: ${read.problems[0].reason}`);
      const { scenario } = withoutNames(read.scenario, savedOf(read.scenario, createEngine(read.scenario)));
      const [original, copy] = [runCase(read.scenario), runCase(scenario)];
      expect.soft(copy.wrong, name).toEqual([]);
      expect.soft(eventsOf(copy.engine), name).toEqual(eventsOf(original.engine));
    }
  });

  it('given branches that each add another site, then all hosts keep their order', () => {
    const plain = productDatacenter('two-node');
    const file = scenarioOf(JSON.parse(JSON.stringify(toFile(plain)).replaceAll(plain.hosts[0].name, 'TAU')));
    const sites = ['Zeta', 'Alpha', 'Omega'];
    const actions = sites.map((name) => ({ at: 0, name: 'addSite', args: { firstSite: 'Home', name } }));
    const { replaced } = renamedDesign(file, { actions: actions as SavedAction[] });
    const hosts = [...file.hosts.map(({ name }) => name), ...sites.map((it) => `${it.toUpperCase()}-HV01`)];
    const neutral = hosts.toSorted().map((name) => replaced({ name }).name);
    expect(neutral).toEqual(neutral.toSorted());
    expect(neutral.join()).not.toMatch(/ALPHA|OMEGA|ZETA|TAU/i);
  });

  it('given a state that its actions do not lead to, then the copy says that it differs', () => {
    const scenario = scenarioOf(toFile(randomScenario('lost action')));
    const engine = createEngine(scenario);
    engine.order('injectFault', { fault: { kind: 'sitePowerLoss' } });
    engine.runUntil(MINUTE);
    expect(withoutNames(scenario, savedOf(scenario, engine)).isSame).toBe(false);
  });

  it('given the schema of datacenter files, then text is replaced in each field for names, and in no list of choices', () => {
    type Node = { properties?: Record<string, Node>; enum?: unknown[]; pattern?: string };
    const fields: [string, Node][] = [];
    JSON.parse(readFileSync('public/schema/scenario.schema.json', 'utf8'), (_, node: Node | null) => {
      fields.push(...Object.entries(node?.properties ?? {}));
      return node;
    });
    const replaced = replacerWith(new NeutralNames());
    const kept = (field: string, text: string) => replaced({ [field]: text })[field] === text;
    const names = fields.filter(
      ([, node]) =>
        JSON.stringify(node).includes('"pattern":"^[\\\\p{L}') && !/"properties"/.test(JSON.stringify(node)),
    );
    expect(names.length).toBeGreaterThan(100);
    expect(names.filter(([field]) => kept(field, 'zqx')).map(([field]) => field)).toEqual([]);
    const lost = fields.filter(([field, node]) =>
      node.enum?.some((it) => typeof it === 'string' && !kept(field, it)),
    );
    expect(lost.map(([field]) => field)).toEqual([]);
  });
});

it('given a note that was typed and saved, then the copy with neutral names has none', () => {
  const scenario = productDatacenter('two-node');
  const engine = createEngine(scenario);
  const actions: SavedAction[] = [
    { at: 0, name: 'writeNote', args: { vm: 'vm:1', note: 'zqx' } },
    { at: 0, name: 'saveNote', args: { vm: 'vm:1' } },
  ];
  for (const { name, args } of actions) engine.order(name, args);
  const copy = withoutNames(scenario, savedOf(scenario, engine, actions));
  expect(copy.isSame).toBe(true);
  expect(JSON.stringify(copy)).not.toMatch(MARK);
});
