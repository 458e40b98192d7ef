import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import { diceOf } from '../../../../simulation/engine/testing/dice.ts';
import { parseNewScenario } from '../../../../simulation/scenario/parse.ts';
import { checkedCounter } from '../../../../testing/checked-cases.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { runCase } from '../../../../simulation/replay/conditions/run-case.ts';
import type { Inventory } from '../inventory.ts';
import { SUGGESTED, type ImportChoices, type ImportReview } from '../review.ts';
import { convert } from './convert.ts';
import { randomInventory } from './testing/random-inventory.ts';

const MINUTE = 60_000;

const SEEDS = Array.from({ length: sampleSize(12, 2_000) }, (_, i) => `inventory-${i}`);

/** Answers half of the questions, some of them with nonsense. */
const randomChoices = (seed: string, { questions }: ImportReview): ImportChoices => {
  const { roll, pick } = diceOf(`${seed} choices`);
  const answers = questions
    .filter(() => roll() < 0.5)
    .map(
      (it) =>
        [it.key, 'options' in it ? pick([...it.options, ['?']])[0] : pick([-1, 1, 3, 20, 70, NaN])] as const,
    );
  return { answers: Object.fromEntries(answers), leftOut: [] };
};

const countOf = ({ findings }: ImportReview, ...codes: string[]): number =>
  findings.filter(({ code }) => codes.includes(code)).reduce((sum, { count }) => sum + count, 0);

/** Returns the machines whose name, memory, state or host is no longer that of the files, although no finding names them. */
const changedSilently = (
  { machines, hosts }: Inventory,
  { vms }: Scenario,
  { findings }: ImportReview,
): string[] => {
  const details = (...codes: string[]) =>
    findings.flatMap((it) => (codes.includes(it.code) ? it.details : []));
  const newNames = (old: string) =>
    details('renamed').flatMap((line) => (line.startsWith(`${old}: now `) ? line.slice(old.length + 6) : []));
  const isNamed = (name: string, ...codes: string[]) =>
    details(...codes).some((line) => line.startsWith(name) && /^($|[,:]| \()/.test(line.slice(name.length)));
  const hostNames = (name: string) => [name, name.split('.')[0]].flatMap((it) => [it, ...newNames(it)]);
  const STATES = { on: 'running', off: 'off', saved: 'saved', paused: 'running' };
  const isLike = (source: Inventory['machines'][number]) => (vm: Scenario['vms'][number]) =>
    [source.name, ...newNames(source.name)].includes(vm.name) &&
    (source.memoryMB === null ||
      vm.ramMB === source.memoryMB ||
      vm.dynamicMemory ||
      isNamed(vm.name, 'machine-limit')) &&
    (source.power === null ||
      vm.state === STATES[source.power] ||
      isNamed(vm.name, 'stays-off', 'host-down')) &&
    (!hosts.some(({ name }) => name === source.host) ||
      hostNames(source.host!).includes(vm.on) ||
      isNamed(vm.name, 'moved', 'host-down'));
  return machines
    .filter(
      (source) =>
        !(source.physical && details('physical').includes(source.name)) && !vms.some(isLike(source)),
    )
    .map(({ name }) => name);
};

describe('random inventories with random choices', () => {
  const countConverted = checkedCounter('inventories with a datacenter', {
    tests: SEEDS.length,
    min: 0.95 * SEEDS.length,
  });

  it.each(SEEDS)(
    'given %s, then its datacenter passes the check, accounts for every machine, rests, and survives a run with a fault',
    (seed) => {
      const inventory = randomInventory(seed);
      const { file, review } = convert(inventory, randomChoices(seed, convert(inventory, SUGGESTED).review));
      expect(file === null).toBe(inventory.hosts.length + inventory.machines.length === 0);
      countConverted(Number(file !== null));
      if (file === null) return;
      const read = parseNewScenario(JSON.parse(JSON.stringify(file)));
      expect(read.ok ? [] : read.problems).toEqual([]);
      if (!read.ok) return;
      const { scenario } = read;
      expect(scenario.vms.length + countOf(review, 'physical')).toBe(inventory.machines.length);
      expect(scenario.vms.filter(({ state }) => state === 'running')).toHaveLength(review.size.running);
      expect(changedSilently(inventory, scenario, review)).toEqual([]);

      const kept = inventory.machines.filter(
        ({ physical }) => !physical || countOf(review, 'physical') === 0,
      );
      const source = kept.flatMap(({ replica }) => replica ?? []);
      const replicas = scenario.vms.flatMap(({ replica }) => replica ?? []);
      expect(replicas.length + countOf(review, 'replica-left-out')).toBe(source.length);
      expect(
        replicas.filter((it) => it.state === 'Replicating' || it.autoResynchronize).length,
      ).toBeLessThanOrEqual(
        source.filter(
          ({ health, age, lacksDisks }) =>
            !lacksDisks &&
            (health === 'Normal' || (health !== 'Critical' && age?.isExact && age.minutes <= 15)),
        ).length,
      );
      expect(file).not.toHaveProperty('sites');
      const host = diceOf(seed).pick(scenario.hosts).name;
      const isBalanced = scenario.clusters.some(({ roleSettings }) => roleSettings?.balancing === 'always');
      const faultAt = (isBalanced ? 25 : 45) * MINUTE;
      const orders = [{ at: faultAt, do: 'injectFault', fault: 'nodePowerLoss', host } as const];
      const { wrong, lines } = runCase({ ...scenario, orders, untilMs: faultAt + 10 * MINUTE });
      expect(wrong).toEqual([]);
      expect(lines.filter(({ data }) => Number(data.at) < faultAt).map(({ text }) => text)).toEqual([]);
    },
  );
});
