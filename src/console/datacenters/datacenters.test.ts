import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { runTimedAction } from '../../simulation/engine/wiring/by-name.ts';
import { runCase } from '../../simulation/replay/conditions/run-case.ts';
import { parseScenarioText } from '../../simulation/scenario/parse.ts';
import { DATACENTERS } from './datacenters.ts';
import { MAIN_SAMPLES, MORE_SAMPLES } from './sample-lines.ts';

const folder = new URL('../../../public/datacenters/', import.meta.url);

const scenarioOf = (file: string) => {
  const read = parseScenarioText(readFileSync(new URL(file, folder), 'utf8'));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
};

it('given the list of datacenters, then it is what lies beside the app, each in its own words', () => {
  const files = readdirSync(folder).map((file) => {
    const { name, description } = scenarioOf(file);
    return { file, name, description };
  });
  const byFile = (a: { file: string }, b: { file: string }) => (a.file < b.file ? -1 : 1);
  expect([...DATACENTERS].toSorted(byFile)).toEqual(files.toSorted(byFile));
});

it('given the samples, then Open has one short line for each', () => {
  const lines = { ...MAIN_SAMPLES, ...MORE_SAMPLES };
  expect(Object.keys(lines).toSorted()).toEqual(readdirSync(folder).toSorted());
  expect(Object.values(lines).filter((line) => line.length > 36)).toEqual([]);
});

it('given twelve nodes, when six have failed, then all is available, and the seventh stops everything', () => {
  const scenario = scenarioOf('half-of-the-nodes-fail.json');
  const engine = createEngine(scenario);
  const availableAt = (at: number) => (
    engine.runUntil(at),
    Object.values(engine.world.vms).filter(isServing).length
  );
  expect(scenario.orders).toHaveLength(7);
  for (const order of scenario.orders) {
    expect(availableAt(order.at)).toBe(120);
    runTimedAction(engine, order);
  }
  expect(availableAt(35 * MINUTE)).toBe(0);
});

it('given the three demonstrations, then the stand-alone host stays down, Server Core is back first, and a LUN moves whole', () => {
  const vms = Object.values(runCase(scenarioOf('three-demonstrations.json')).engine.world.vms);
  const outageOf = (name: string) => vms.find((vm) => vm.name === name)!.pastOutages[0];
  expect(vms.filter((vm) => !isServing(vm))).toEqual(vms.filter(({ name }) => name.startsWith('OLD-')));
  expect(outageOf('VM-CORE').to).toBeLessThan(outageOf('VM-FULL').to!);
  expect(outageOf('VM-SHARE2').from).toBe(outageOf('VM-SHARE1').from);
});
