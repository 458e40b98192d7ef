/** The datacenter with which every year begins: as it is built now, with everything repaired. */
import type { VmId } from '../../../domain/ids.ts';
import { DAY, HOUR } from '../../../domain/units.ts';
import { isServing } from '../../../domain/machines/vm-status.ts';
import type { Engine } from '../../../engine/wiring/core.ts';
import { fork } from '../../../engine/engine.ts';
import { storedForm } from '../../../engine/stored/form.ts';
import { historyOf } from '../../../engine/kernel/history.ts';
import type { World } from '../../../engine/kernel/world.ts';
import { repairsIn } from '../../../engine/answers/recovery/moves.ts';
import { limitedFigures } from '../../../engine/business/figures/figures.ts';
import { Administrator } from './administrator.ts';

const WEEK = 7 * DAY;
/** A repair can need another one first, as a cluster service needs its host. */
const ROUNDS = 3;

export const availableVmsIn = ({ vms }: World): VmId[] =>
  Object.values(vms).flatMap((vm) => (isServing(vm) ? vm.id : []));

/**
 * Repairs everything and returns the settled world; the engine must not be reused. Machines stopped on purpose stay
 * off. The result is at the weekday and hour of the datacenter's start, so that the cost does not depend on when it is
 * requested. The past is dropped, since every year would copy it.
 */
export const atRest = (engine: Engine): World => {
  const { world } = engine;
  const failed = Object.values(world.vms).flatMap(({ id, outage }) => (outage?.planned === false ? id : []));
  const administrator = new Administrator(engine, failed);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { name, args } of repairsIn(world)) engine.order(name, args);
    engine.runUntil(world.now + HOUR);
    administrator.look();
  }
  engine.runUntil(Math.ceil((world.now + DAY) / WEEK) * WEEK);
  const money = limitedFigures(world);
  return {
    ...world,
    ...(money && { money }),
    history: historyOf([], world.nextFact),
    outages: { ...world.outages, past: [], others: [] },
  };
};

/** Returns `atRest` of a copy, in stored form. */
export const repairedForm = (engine: Engine): { version: number } => storedForm(atRest(fork(engine)));
