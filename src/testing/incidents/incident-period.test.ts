/** The business impact, the one period of an incident, and its ending: on random histories in every sample, and by hand. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { capitalized } from '../../simulation/domain/diagnosis/wording.ts';
import { FAULT_CATALOGUE } from '../../simulation/domain/faults.ts';
import { hasOwnCost } from '../../simulation/domain/services/counted-under.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { historyIn } from '../../simulation/engine/testing/random-history.ts';
import { accepted, hostNamed, vmNamed } from '../../simulation/engine/testing/run.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { consoleOf, openDatacenter, type Opened } from '../../console/view-models/testing/datacenter.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { IS_THOROUGH, sampleSize } from '../sample-size.ts';
import { untrueIncident } from '../sweep/checks/incident.ts';

const SAMPLES = readdirSync(new URL('../../../public/datacenters/', import.meta.url)).map((file) =>
  file.replace('.json', ''),
);

/** The instants after each action at which the claims are checked. */
const LOOKS_MS = [10 * SECOND, 100 * SECOND, 6 * MINUTE];

/** Plays a random history that begins with a failure and ends with the repair of everything. */
const untrueIn = (sample: string, seed: string): string[] => {
  const [scenario, dice] = [{ ...productDatacenter(sample), seed }, diceOf(seed)];
  const history = historyIn(scenario, dice, ({ world }) => {
    const [host, array] = [dice.pick(Object.values(world.hosts)).id, 'array:1'] as const;
    const fault = dice.pick([
      { kind: 'nodePowerLoss', host } as const,
      { kind: 'arrayDown', array } as const,
    ]);
    return [{ name: 'injectFault', args: { fault } }];
  });
  const actions = [
    ...history.journal,
    { at: history.engine.world.now, name: 'healEverything', args: {} } as const,
  ];
  const engine = createEngine(scenario);
  return actions.flatMap(({ at, name, args }, i) => {
    engine.runUntil(at);
    engine.order(name, args);
    const until = actions[i + 1]?.at ?? at + HOUR;
    return [...LOOKS_MS.map((ms) => at + ms).filter((look) => look < until), until].flatMap((look) => {
      engine.runUntil(look);
      return untrueIncident(engine).map((text) => `${seed} at ${look} ms: ${text}`);
    });
  });
};

/** The fixed sample has an array, a pool, two sites and replicas. */
const PLAYED = IS_THOROUGH ? SAMPLES : ['two-node', 'hyperconverged', 'two-sites', 'replica'];

describe('the samples', () => {
  it.each(PLAYED)(
    'given %s, when a random history is played, then impact, color, cost, bar and forecast are true',
    (sample) => {
      for (let number = 0; number < sampleSize(1, 20); number += 1)
        expect(untrueIn(sample, `one-clock/${sample}/${number}`)).toEqual([]);
    },
  );

  it.each(SAMPLES)('given %s, then every service that people use has a price', (sample) => {
    const engine = createEngine(productDatacenter(sample));
    const used = new Set(answer(engine, 'work', {}).services.map(({ name }) => name));
    const { items } = answer(engine, 'services', {});
    expect(items.filter((it) => used.has(it.name) && !hasOwnCost(it))).toEqual([]);
  });
});

const impactOf = ({ engine }: Opened) => answer(engine, 'businessImpact', {});
const partsOf = (lab: Opened) => impactOf(lab).incident!.ending!.parts;

const afterPowerLoss = (name: Parameters<typeof openDatacenter>[0], ms: number) => {
  const lab = openDatacenter(name);
  lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
  lab.after(ms);
  return lab;
};

it('given a power loss, then the headline is red until the services have reconnected, and green after that', () => {
  const lab = afterPowerLoss('reference', 25 * SECOND);
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'error',
    sentence: expect.stringMatching(/^Everyone works again in about 2 min/),
    detail: 'HVNODE02 lost power, and 4 machines are restarting on other hosts.',
  });
  lab.after(80 * SECOND);
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'error',
    detail: 'HVNODE02 lost power, and the services are reconnecting.',
  });
  lab.after(55 * SECOND);
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'good',
    sentence: expect.stringMatching(/^Everyone works again after 2 min 3\d s\.$/),
  });
  expect(partsOf(lab).map(({ label }) => label)).toEqual([
    'Detect',
    'Restart',
    'Reconnect to Order database',
  ]);
  expect(partsOf(lab)[2].ms).toBe(MINUTE);
});

it('given a cluster that waits for an isolated node, then the forecast and the bar include that wait', () => {
  const lab = afterPowerLoss('three-nodes', MINUTE);
  const { worksAgainAt } = impactOf(lab);
  lab.after(20 * MINUTE);
  expect(worksAgainAt).toBe(impactOf(lab).incident!.to);
  expect(partsOf(lab)).toContainEqual(
    expect.objectContaining({ label: 'Wait for the host', ms: 4 * MINUTE }),
  );
});

it('given an update of the cluster, then all of its downtime is one incident', () => {
  const lab = openDatacenter('reference');
  accepted(lab.engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
  lab.after(3 * HOUR);
  const { items } = answer(lab.engine, 'services', {});
  expect(impactOf(lab).incident!.cost).toBeCloseTo(sumOf(items, ({ cost }) => cost));
  expect(impactOf(lab).incident!.ms).toBeGreaterThanOrEqual(
    items.find(({ name }) => name === 'Mail')!.unavailableMs,
  );
});

it('given a saved machine, when a host fails, then the saved machine remains the reason, and the cost keeps growing', () => {
  const lab = openDatacenter('three-nodes');
  accepted(lab.engine, 'saveVm', { vm: vmNamed(lab.engine, 'VM-RDS01') });
  lab.after(HOUR);
  const before = impactOf(lab).incident!;
  lab.inject({ kind: 'nodePowerLoss', host: hostNamed(lab.engine, 'HVNODE01') });
  lab.after(20 * MINUTE);
  expect(impactOf(lab).incident).toMatchObject({ from: before.from, to: null });
  expect(impactOf(lab).incident!.cost).toBeGreaterThan(before.cost!);
  expect(lab.overviewHeadline()).toMatchObject({
    sentence: 'Down for 1 h 20 min.',
    detail: 'VM-RDS01 is saved on purpose.',
  });
});

it('given an incident a week ago, then it is still the last one, with the same duration and cost', () => {
  const lab = afterPowerLoss('reference', 10 * MINUTE);
  lab.engine.order('healEverything', {});
  const { incident } = impactOf(lab);
  lab.after(7 * DAY);
  expect(impactOf(lab).incident).toEqual(incident);
});

it('given a machine that starts for the first time, then it is not in downtime', () => {
  const { vms } = productDatacenter('two-node');
  const lab = consoleOf(
    createEngine({
      ...productDatacenter('two-node'),
      vms: vms.map((vm, i) => (i === 0 ? { ...vm, state: 'off' } : vm)),
    }),
  );
  accepted(lab.engine, 'startVm', { vm: 'vm:1' });
  lab.after(20 * SECOND);
  expect(lab.overviewHeadline().sentence).toBe('FILE01 is starting.');
});

it('given any fault, then its cause begins a sentence with a capital letter or a name', () => {
  const causes = Object.values(FAULT_CATALOGUE).map(({ cause }) => capitalized(cause));
  expect(causes.filter((cause) => /^[a-z]/.test(cause))).toEqual([]);
});
