/** One datacenter in two windows: one sees everything, and the other has its faults redacted, as in a drill. */
import { readFileSync } from 'node:fs';
import { apiOver } from '../../../mocks/testing/api-lab.ts';
import { FAULT_CATALOGUE, type FaultKind } from '../../domain/faults.ts';
import type { Scenario } from '../../domain/scenario.ts';
import { createEngine } from '../../engine/engine.ts';
import { runTimedAction } from '../../engine/wiring/by-name.ts';
import { connectLink } from '../../worker/client/link.ts';
import { createPage } from '../../worker/client/testing/fake-page.ts';
import { parseScenario } from '../../scenario/parse.ts';
import { applyFrames, createDatacenterStore } from '../../store/datacenter-store.ts';
import type { Host } from '../../worker/host.ts';
import { openWindow, type FakeWindow } from '../../worker/testing/fake-window.ts';
import { settled } from '../../worker/testing/hand-clock.ts';
import { createLab } from '../../worker/testing/lab.ts';
import { REDACTOR } from '../../worker/redaction/redactor.ts';
import { redactingPort } from '../../worker/redaction/redacting-port.ts';
import { RULES } from '../planted-bugs/documented-rules.ts';

const SCENARIOS = new URL('../../../scenarios/', import.meta.url);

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
