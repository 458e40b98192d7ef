import { toFile } from '../../../../simulation/scenario/to-file.ts';
import { checked } from '../../../../testing/datacenters/own-company.ts';
import { expect, it } from 'vitest';
import type { FixCandidate } from '../../../../simulation/domain/replay/applied-change.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { MINUTE } from '../../../../simulation/domain/units.ts';
import { createEngine } from '../../../../simulation/engine/engine.ts';
import { shownChecksum } from '../../../../simulation/engine/kernel/shown-checksum.ts';
import { storedForm } from '../../../../simulation/engine/stored/form.ts';
import { datacenter } from '../../../../simulation/engine/testing/datacenters.ts';
import type { SavedAction } from '../../../../simulation/protocol/saved.ts';
import { reimported } from './reimported.ts';
import type { ChangedDatacenter } from './replay.ts';
import { openHistory } from '../open.ts';
import { Variants } from '../variants.ts';
import { applyFix } from './apply-fix.ts';

const FILE = checked(toFile(datacenter({ nodes: 3, vmsPerNode: 1 })));
const IMPORT: Scenario = { ...FILE, assumptions: [{ topic: 'site' }], evidence: [] };
const NODE: FixCandidate = { repairs: false, changes: [{ kind: 'oneMoreNode', name: 'CLUSTER1' }] };

const KILL = { name: 'injectFault', args: { fault: { kind: 'nodePowerLoss', host: 'host:2' } } } as const;
const OFF = { name: 'turnOffVm', args: { vm: 'vm:1' } } as const;
const RENAME = { name: 'configureVm', args: { vm: 'vm:1', name: 'Kontor' } } as const;
const BUSINESS = [
  { name: 'configureMoney', args: { currency: '€' } },
  { name: 'addService', args: { name: 'Picking', vms: ['vm:2'] } },
  { name: 'setTargets', args: { hostMinutes: 5 } },
] as const;

const after = (scenario: Scenario, ...entries: object[]) => {
  const engine = createEngine(scenario);
  const actions = entries.map((it, i) => ({ ...it, at: (i + 1) * MINUTE }) as SavedAction);
  for (const { at, name, args } of actions) {
    engine.runUntil(at);
    expect(engine.order(name, args)).toMatchObject({ ok: true });
  }
  engine.runUntil(20 * MINUTE);
  const { world } = engine;
  return [{ scenario, actions, at: world.now, shown: shownChecksum(world) }, storedForm(world)] as const;
};

it('given settings and a failure, when a node is added, then the datacenter starts again with the settings alone', () => {
  const { scenario, actions, at } = applyFix(
    ...after(FILE, ...BUSINESS, OFF, RENAME, KILL),
    NODE,
  ) as ChangedDatacenter;
  expect([actions, at, scenario.applied]).toEqual([[], 0, [NODE]]);
  expect(scenario.hosts.map(({ power }) => power)).toEqual(['on', 'on', 'on', 'on']);
  expect(scenario.vms.map(({ name, state }) => `${name} ${state}`)).toEqual([
    'Kontor off',
    'VM02 running',
    'VM03 running',
  ]);
  expect(scenario.money).toEqual({ currency: '€' });
  expect(scenario.services!.at(-1)).toMatchObject({ name: 'Picking', vms: ['VM02'] });
});

it('given a dead host, then a fix is tested with its repair, and otherwise without', () => {
  const testedAfter = (entry: object) =>
    new Variants(openHistory(...after(FILE, entry))).asTested(NODE).repairs;
  expect([testedAfter(KILL), testedAfter(OFF)]).toEqual([true, false]);
});

it('given an import with a paused node, then it stays paused after a fix, unless the fix or the user has resumed it', () => {
  const paused = { ...IMPORT, hosts: IMPORT.hosts.map((it, i) => ({ ...it, paused: i === 2 })) };
  const isPaused = (fix: FixCandidate, entry: object) =>
    Boolean((applyFix(...after(paused, entry), fix) as ChangedDatacenter).scenario.hosts[2].paused);
  const resume = { name: 'resumeNode', args: { host: 'host:3' } };
  expect([isPaused(NODE, OFF), isPaused({ ...NODE, repairs: true }, OFF), isPaused(NODE, resume)]).toEqual([
    true,
    false,
    false,
  ]);
});

it('given an import, then a fix lists an edit only if actions had changed its design', () => {
  const editsAfter = (...entries: object[]) =>
    (applyFix(...after(IMPORT, ...entries), NODE) as ChangedDatacenter).scenario.applied!.filter(
      (it) => it.edited,
    ).length;
  expect([editsAfter(...BUSINESS, KILL), editsAfter(OFF, RENAME)]).toEqual([0, 1]);
});

it('given an answer, then the history stays', () => {
  const [history, state] = after(IMPORT, KILL);
  const fixes = [{ kind: 'answer', assumption: { topic: 'site' }, isYes: true } as const];
  expect(applyFix(history, state, { repairs: false, changes: [], fixes })).toMatchObject({
    actions: history.actions,
    at: history.at,
  });
});

it('given a fix that moved services, figures and targets into the file, when it is imported again, then they stay', () => {
  const fixed = applyFix(...after(IMPORT, ...BUSINESS), NODE) as ChangedDatacenter;
  const { scenario, leftOut } = reimported(after(fixed.scenario)[0], IMPORT) as ChangedDatacenter;
  expect([leftOut, scenario.hosts.length, scenario.money?.currency, scenario.targets?.hostMinutes]).toEqual([
    [],
    4,
    '€',
    5,
  ]);
  expect(scenario.services).toEqual(fixed.scenario.services);
});

it('given a change that does not apply, then the answer is the reason', () => {
  expect(
    applyFix(...after(FILE, KILL), { repairs: false, changes: [{ kind: 'witness', name: 'Other' }] }),
  ).toEqual({
    reason: 'This datacenter has no cluster named Other.',
  });
});
