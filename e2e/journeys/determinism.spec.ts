/** The same scenario, seed and orders: the same state in the browser's worker and in Node. */
import { expect, test } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { createEngine } from '../../src/simulation/engine/engine.ts';
import { stateHash } from '../../src/simulation/engine/kernel/hash.ts';
import type { JournalEntry } from '../../src/simulation/protocol/commands.ts';
import { parseScenarioText } from '../../src/simulation/scenario/parse.ts';
import { randomRun } from '../../src/simulation/engine/testing/random-run.ts';
import { randomScenario } from '../../src/simulation/engine/testing/random-scenario.ts';
import { fileOf, named } from '../../src/testing/random-runs/case-file.ts';
import { sampleSize } from '../../src/testing/sample-size.ts';
import { Lab } from '../console.ts';

type Reproduction = { at: number; hash: string; commands: JournalEntry[]; datacenter: { seed: string } };

const inNode = ({ at, commands, datacenter }: Reproduction): string => {
  const file = new URL('../../public/datacenters/reference.json', import.meta.url);
  const read = parseScenarioText(readFileSync(file, 'utf8'));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const engine = createEngine(read.scenario, { seed: datacenter.seed });
  for (const entry of commands) {
    engine.runUntil(entry.at);
    engine.order(entry.name, entry.args as never);
  }
  engine.runUntil(at);
  return stateHash(engine.world);
};

test('given actions and faults by a person at several speeds, when they are replayed in Node, then the state is the same to the bit @weekly', async ({
  page,
}) => {
  const lab = await Lab.open(page);
  await lab.setSpeed('20');
  await lab.quickMigrate('VM-SQL01', 'HVNODE03');
  await lab.killNode('HVNODE03');
  await lab.setSpeed('100');
  await expect(lab.statusBar.getByText('16 of 16 virtual machines available')).toBeVisible();
  await lab.killNode('HVNODE01');
  await lab.setSpeed('5');
  await lab.pause();
  const underWay = await lab.read<Reproduction>('/datacenter/reproduction');
  expect(underWay.commands).toHaveLength(3);
  expect(inNode(underWay)).toBe(underWay.hash);
  await lab.setSpeed('max');
  await lab.play();
  await lab.restorePower('HVNODE03');
  await expect(lab.healthyHosts).toHaveCount(3);
  await lab.pause();
  const later = await lab.read<Reproduction>('/datacenter/reproduction');
  expect(inNode(later)).toBe(later.hash);
});

const RUNS = sampleSize(2, 5);
const HOURS = 4;

/** A random datacenter with hours of random orders, and the healing after them, as a file; and where it ends in Node. */
const longRun = (seed: string) => {
  const orders: ReturnType<typeof named>[] = [];
  const hear = (...[engine, entry]: Parameters<typeof named>) => void orders.push(named(engine, entry));
  const { now, hash, wrong } = randomRun(seed, { untilMs: HOURS * 3_600_000, heal: true, hear });
  expect(wrong).toEqual([]);
  return { file: fileOf({ ...randomScenario(seed), seed, orders, untilMs: now }), now, hash };
};

test('given random datacenters with hours of random actions, when they run in Chromium and in Node, then each ends in the same state to the bit', async ({
  page,
}) => {
  // The view that costs least to draw.
  const lab = await Lab.open(page, '#/library');
  for (let i = 0; i < RUNS; i += 1) {
    const { file, now, hash } = longRun(`long-${i}`);
    expect(await lab.runFile(file, now), `long-${i}`).toMatchObject({ at: now, hash });
  }
});
