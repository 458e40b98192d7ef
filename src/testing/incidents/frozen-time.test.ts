import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { isFreeze } from '../../simulation/domain/outages/freezes.ts';
import { MAX_PAST_OUTAGES } from '../../simulation/domain/records/virtual-machines.ts';
import { eventOf } from '../../simulation/engine/kernel/history.ts';
import { shownChecksum } from '../../simulation/engine/kernel/shown-checksum.ts';
import { HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { reopenEngine } from '../../simulation/engine/engine.ts';
import { storedForm } from '../../simulation/engine/stored/form.ts';
import { vmSpans } from '../../console/view-models/dashboard/strips.ts';
import { downtimeIn } from '../../console/view-models/outages/machine-outages.ts';
import { openDatacenter, type DatacenterName } from '../../console/view-models/testing/datacenter.ts';

const FAULT_AT = MINUTE;

const after = (name: DatacenterName, fault: Fault, repairMs: number) => {
  const lab = openDatacenter(name);
  lab.after(FAULT_AT);
  lab.inject(fault);
  lab.after(repairMs);
  lab.engine.order('healEverything', {});
  lab.after(20 * MINUTE);
  return lab;
};

const CONTROLLER: Fault = { kind: 'controllerFailover', array: 'array:1', controller: 'A' };

it('given an array that is off for 3 min, then each outage begins with the fault and outlasts it', () => {
  const { engine } = after('three-nodes', { kind: 'arrayDown', array: 'array:1' }, 3 * MINUTE);
  const { outages } = answer(engine, 'outages', {});
  expect(outages).toHaveLength(Object.keys(engine.world.vms).length);
  for (const { vm, from, ms, frozenMs } of outages) {
    expect([from, ms > 3 * MINUTE]).toEqual([FAULT_AT, true]);
    const { because } = answer(engine, 'why', { vm })!.outage!;
    expect(from + frozenMs!).toBe(eventOf(engine.world.history, because)!.at);
  }
});

it('given a failed controller, then the takeover is downtime in the list, the incident, the cost and the strip', () => {
  const lab = after('reference', CONTROLLER, 5 * MINUTE);
  const { seconds } = lab.state().events.find(({ kind }) => kind === 'controllerFailedOver')!.data!;
  const [from, to] = [FAULT_AT, FAULT_AT + Number(seconds) * SECOND];
  const { outages } = answer(lab.engine, 'outages', {});
  expect(outages.map((it) => [it.from, it.to])).toEqual(Array.from({ length: 8 }, () => [from, to]));
  expect(downtimeIn(lab.state())).toMatchObject({ to, ms: to - from });
  expect(answer(lab.engine, 'cost', {}).total).toBeGreaterThan(0);
  expect(vmSpans(outages[0].vm, lab.state(), new Map())).toMatchObject([{ from, to, kind: 'failure' }]);
});

it('given a stop and more later freezes than a record keeps, then the checksum of saved files stays the same', () => {
  const {
    engine,
    inject,
    after: wait,
  } = after('reference', { kind: 'arrayDown', array: 'array:1' }, 3 * MINUTE);
  wait(2 * HOUR);
  const before = shownChecksum(engine.world);
  for (let i = 0; i <= MAX_PAST_OUTAGES; i += 1) {
    inject(CONTROLLER);
    expect(shownChecksum(engine.world)).toBe(before);
    wait(MINUTE);
    engine.order('healEverything', {});
    wait(MINUTE);
  }
  expect(engine.world.vms[engine.world.outages.past.at(-1)!.vm].pastOutages.map(isFreeze)).toEqual([
    true,
    true,
    true,
    true,
    false,
  ]);
  expect(shownChecksum(engine.world)).toBe(before);
});

it('given frozen machines, when the datacenter is stored and opened, then their downtime continues', () => {
  const lab = openDatacenter('reference');
  lab.inject(CONTROLLER);
  lab.after(5 * SECOND);
  const opened = reopenEngine(
    JSON.parse(JSON.stringify(storedForm(lab.engine.world))) as { version: number },
    null,
  );
  for (const engine of [lab.engine, opened]) engine.runUntil(HOUR);
  expect(answer(opened, 'outages', {}).outages).toHaveLength(8);
  expect(answer(opened, 'outages', {})).toEqual(answer(lab.engine, 'outages', {}));
});
