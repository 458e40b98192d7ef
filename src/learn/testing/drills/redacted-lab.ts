/** One datacenter in two windows: one sees everything, and the other has its faults redacted, as in a drill. */
import { readFileSync } from 'node:fs';
import { apiOver } from '../../../../mocks/testing/api-lab.ts';
import { FAULT_CATALOGUE, type FaultKind } from '../../../simulation/domain/faults.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { connectLink } from '../../../simulation/worker/client/link.ts';
import { createPage } from '../../../simulation/worker/client/testing/fake-page.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { applyFrames, createDatacenterStore } from '../../../console/store/datacenter-store.ts';
import type { Host } from '../../../simulation/worker/host.ts';
import { openWindow, type FakeWindow } from '../../../simulation/worker/testing/fake-window.ts';
import { settled } from '../../../simulation/worker/testing/hand-clock.ts';
import { createLab } from '../../../simulation/worker/testing/lab.ts';
import { REDACTOR } from '../../worker/redaction/redactor.ts';
import { redactingPort } from '../../../simulation/worker/redacting-port.ts';
import { RULES } from '../../../testing/planted-bugs/documented-rules.ts';

const SCENARIOS = new URL('../../../../scenarios/', import.meta.url);

/** Returns a scenario of this fault's rule, with its engine just before the first action that injects the fault. */
export const scenarioWith = (kind: FaultKind) => {
  const text = RULES.filter(({ number }) => number === FAULT_CATALOGUE[kind].rule)
    .flatMap(({ named }) => named.filter((name) => !/[/.]/.test(name)))
    .map((name) => readFileSync(new URL(`${name}/case.json`, SCENARIOS), 'utf8'))
    .find((one) => one.includes(`"do": "injectFault", "fault": "${kind}"`))!;
  const read = parseScenario({ ...JSON.parse(text), name: 'Drill', description: 'Find the cause.' });
  if (!read.ok) throw new Error(`The scenario of ${kind} cannot be read.`);
  const { scenario } = read;
  const [ahead, engine] = [createEngine(scenario), createEngine(scenario)];
  for (const order of scenario.orders.toSorted((a, b) => a.at - b.at)) {
    ahead.runUntil(order.at);
    engine.runUntil(order.at);
    const isAccepted = runTimedAction(ahead, order).ok;
    if (isAccepted && order.do === 'injectFault' && order.fault === kind) return { scenario, engine, order };
    runTimedAction(engine, order);
  }
  throw new Error(`No scenario injects ${kind}.`);
};

export const stateOf = (window: FakeWindow) => {
  const store = createDatacenterStore();
  applyFrames(store, window.frames());
  return store.getState();
};

export const openRedactedLab = async (scenario: Scenario) => {
  const lab = await createLab();
  const redactingHost: Host = { attach: (port) => lab.host.attach(redactingPort(port, () => REDACTOR)) };
  const plain = lab.window();
  await plain.open(scenario);
  await plain.transport({ kind: 'pause' });
  const redacted = openWindow(redactingHost, null);
  const link = connectLink({ openFirst: async () => scenario }, createPage(lab.clock, redactingHost).page);
  const turn = async () => {
    lab.clock.turn(100);
    await settled();
  };
  const reach = async (at: number) => {
    void plain.transport({ kind: 'advance', ms: at - stateOf(plain).at });
    do await turn();
    while (plain.frames().at(-1)!.at < at);
  };
  await turn();
  return {
    plain,
    isRedacted: redacted,
    api: apiOver(link),
    reach,
    late: () => openWindow(redactingHost, null),
    turn,
  };
};
