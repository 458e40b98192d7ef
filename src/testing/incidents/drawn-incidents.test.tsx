/** On random histories with scripts, Undo and reloads, everything that is drawn tells the incident that the trace shows. */
import { cleanup } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import { call } from '../../api/client/call.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { countedText } from '../../simulation/domain/business-figures/amount-text.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { incidentCostText, incidentLengthText } from '../../simulation/domain/services/impact-text.ts';
import { timeText } from '../../simulation/domain/text/clock-text.ts';
import { NOTICED_MS } from '../../simulation/engine/business/services/slowness.ts';
import { numberOf } from '../../simulation/engine/kernel/world.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { formatDuration, formatElapsed, formatQuantity } from '../../lib/format/format.ts';
import { diagnosisOf } from '../../cli/diagnose-case.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { toFile } from '../../simulation/scenario/to-file.ts';
import { drawn, apiFetchOf } from './drawn-incident.tsx';
import { datacenterOf, DATACENTERS, MOVES, Play } from '../actions/gestures.ts';
import { costWithin, gapsOf, longestWithin } from './incident-by-hand.ts';
import { sampleSize } from '../sample-size.ts';

afterEach(cleanup);

/** Without employees and sales, the cost is a sum that can be made by hand. */
const withFixedAmounts = (file: Scenario): Scenario => {
  const perHour = Object.fromEntries(file.vms.map(({ name }, i) => [name, 1_000 * (i + 1)]));
  const read = parseScenario(toFile({ ...file, money: { employees: 0, salesPerDay: 0, perHour } }));
  if (!read.ok) throw new Error(read.problems[0].reason);
  return read.scenario;
};

type Observation = Awaited<ReturnType<Play['look']>>;

/** Returns whether there was an incident to tell. */
const checkViews = async (file: Scenario, observation: Observation, where: string): Promise<boolean> => {
  const { now } = observation.world;
  const apiFetch = apiFetchOf(observation);
  const gaps = gapsOf(file, observation.actions, now);
  const { items: rows } = await call(apiFetch, 'outages', { query: { limit: 1_000 } });
  const outline = (all: readonly { vm: string; from: number; to: number | null }[]) =>
    all.map(({ vm, from, to }) => `${vm} ${from} ${to}`).sort();
  expect(outline(rows), `in ${where}`).toEqual(outline(gaps));

  const perHour = (vm: VmId) => (numberOf(vm) <= file.vms.length ? 1_000 * numberOf(vm) : 0);
  const { incident } = await call(apiFetch, 'currentIncident', {});
  const impact = await call(apiFetch, 'businessImpact', {});
  expect(incident === null, `in ${where}`).toBe(impact.incident === null);
  if (!incident || !impact.incident) return false;
  const { from, to, planned, cost: priced } = impact.incident;
  expect(incident, `in ${where}`).toMatchObject({ from, to, planned, cost: { total: priced ?? 0 } });
  if (file.money?.employees === 0)
    expect(incident.cost.total, `in ${where}`).toBeCloseTo(costWithin(gaps, incident.cost, perHour), 1);
  const { waitMs } = incident;
  const [isOver, machines] = [incident.unavailable.length === 0, incident.vms.length];
  const own = gaps.filter((gap) => incident.vms.includes(gap.vm) && incident.outagesFrom.includes(gap.from));
  expect(new Set(own.map(({ vm }) => vm)).size, `in ${where}`).toBe(machines);
  if (machines > 0 && isOver)
    expect(formatDuration(waitMs), `in ${where}`).toBe(longestWithin(own, { from: 0, to: now }));

  const { headline, figures, line, stage, report } = await drawn(observation);
  const wait = (isOver ? formatDuration : formatElapsed)(waitMs);
  const waited = isOver
    ? `${machines > 1 ? 'up to ' : ''}${wait}`
    : `been unavailable for ${incident.unavailable.length > 1 ? 'up to ' : ''}${wait}.`;
  const { total, currency, isComplete } = incident.cost;
  const amount = countedText(total, currency, isComplete).replace(/\s/g, ' ');
  const [diagnosed] = diagnosisOf(
    observation.world,
    { scenario: file, actions: observation.actions },
    'text',
  )[0]
    .text.replace(/[^\S\n]/g, ' ')
    .split('\n');

  const [cost, length] = [
    incidentCostText(impact.incident, currency),
    incidentLengthText(impact.incident),
  ].map((text) => text.replace(/\s/g, ' '));
  expect(figures, `in ${where}`).toContain(`Downtime cost${cost} in ${length} `);
  for (const text of [line, report])
    expect(text.toLowerCase(), `in ${where}`).toContain(
      `${timeText(file.startsAt, impact.incident.from)}: ${length}, ${cost}`.toLowerCase(),
    );
  const waits = gaps.flatMap((gap) => (gap.to === null ? formatElapsed(now - gap.from) : []));
  if (!isOver)
    expect(
      waits.filter((it) => figures.includes(` for ${it}`)),
      `in ${where}`,
    ).not.toEqual([]);
  // The stage leaves out an incident that has ended once its sentence is about something else.
  const [, downtime] = /downtime: (.+?);/.exec(stage) ?? [];
  if (downtime && impact.incident.hasUsers)
    expect([...waits, longestWithin(gaps, impact.incident), wait], `in ${where}`).toContain(downtime);
  if (!isOver && !planned) expect(waits, `in ${where}`).toContain(downtime);
  expect(/^(Last planned|Planned)/.test(diagnosed), `in ${where}`).toBe(planned);
  for (const part of [
    ...(machines > 0 ? [`. ${formatQuantity(machines, 'virtual machine')} `, waited] : []),
    `: ${amount}${incident.cost.total > 0 ? '.' : ''}`,
  ])
    expect(diagnosed, `in ${where}`).toContain(part);
  // The report covers all incidents.
  const whole = await call(apiFetchOf(observation), 'cost', { query: { from: 0, to: now } });
  expect(report, `in ${where}`).toContain(
    `: ${countedText(whole.total, currency, whole.isComplete).replace(/\s/g, ' ')};`,
  );
  // Without machines that were deleted or left stopped, the headline has the same result.
  const recap = /(\d+|\S+)(?: virtual machines are| is) available again after (?:up to )?(.+?)\.(?!\d)/.exec(
    headline,
  );
  if (recap && isOver && !planned && (Number(recap[1]) || 1) === machines)
    expect(recap[2], `in ${where}`).toBe(wait);
  if (!isOver) expect(headline, `in ${where}`).not.toContain('All is well');
  return true;
};

/** Returns the incidents that have ended, with their costs, by their start. */
const endedIn = async (observation: Observation) => {
  const apiFetch = apiFetchOf(observation);
  const ended = new Map<string, { settledAt: number; incident: object }>();
  for (const { cause: _, ...incident } of (await call(apiFetch, 'incidents', {})).items) {
    if (incident.to === null || incident.unavailable.length > 0) continue;
    const { to, total } = await call(apiFetch, 'cost', {
      query: { from: incident.from, to: incident.to },
    });
    // Slowness that is noticed just after the end still belongs to the incident.
    const settledAt = Math.max(to, incident.to + NOTICED_MS);
    if (settledAt < observation.world.now)
      ended.set(`${incident.from} ${incident.planned}`, {
        settledAt,
        incident: { ...incident, cents: Math.round(total * 100) },
      });
  }
  return ended;
};

const checkHistory = async (number: number): Promise<number> => {
  const seed = `one-incident-${number}`;
  const dice = diceOf(`${seed}/moves`);
  const plain = datacenterOf(DATACENTERS[number % DATACENTERS.length], seed);
  const file = dice.roll() < 0.5 ? withFixedAmounts(plain) : plain;
  const play = new Play(seed, file);
  await play.reload();
  let known = new Map<string, { settledAt: number; incident: object }>();
  let incidentCount = 0;
  for (let step = 1; step <= 16; step += 1) {
    const move = dice.pick([...MOVES, 'wait', 'wait', 'wait'] as const);
    await play[move]();
    const observation = await play.look();
    const where = `${seed}, after step ${step} (${move})`;
    const ended = await endedIn(observation);
    // Undo goes back in time, to where later incidents have not ended.
    const before = [...known].filter(([, { settledAt }]) => settledAt < observation.world.now);
    expect(
      before.map(([key]) => ended.get(key)),
      `in ${where}`,
    ).toEqual(before.map(([, value]) => value));
    known = ended;
    if (step === 16 || dice.roll() < 0.12)
      incidentCount += Number(await checkViews(file, observation, where));
  }
  return incidentCount;
};

const HISTORIES = sampleSize(3, 2_000);
const EACH = sampleSize(3, 8);

it.each(Array.from({ length: HISTORIES / EACH }, (_, n) => n * EACH))(
  'given the histories from number %i, then all views show the incident of the trace, and none that has ended changes',
  async (first) => {
    let incidentCount = 0;
    for (let number = first; number < first + EACH; number += 1) incidentCount += await checkHistory(number);
    expect(incidentCount).toBeGreaterThan(0);
  },
);
