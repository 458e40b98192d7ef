/** For tests: strikes a datacenter with a disaster, and follows its recovery plan as the console's button does. */
import type { ActionArgs } from '../../../simulation/domain/actions.ts';
import type { Fault } from '../../../simulation/domain/faults.ts';
import { SECOND, type SimMs } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { openDatacenter, type DatacenterName } from './datacenter.ts';

export const struck = (name: DatacenterName, fault: Fault, stores: ActionArgs['addBackupStore'][] = []) => {
  const opened = openDatacenter(name);
  const { engine } = opened;
  for (const store of stores)
    if (!engine.order('addBackupStore', store).ok) throw new Error(`${store.name} is refused`);
  opened.after(10 * SECOND);
  if (!opened.inject(fault)) throw new Error(`${fault.kind} is refused`);
  opened.after(50 * SECOND);
  return opened;
};

/** `reach` carries out the plan up to an instant. */
export const recovering = ({ engine }: ReturnType<typeof struck>) => {
  const way = answer(engine, 'wayBack', {});
  const steps = way.stages.flatMap((stage) => stage.steps);
  const since = engine.world.now;
  const reach = (at: SimMs) => {
    while (steps.length > 0 && steps[0].at <= at) {
      const { at: due, name, args } = steps.shift()!;
      engine.runUntil(due);
      if (!engine.order(name, args).ok) throw new Error(`${name} is refused`);
    }
    engine.runUntil(at);
  };
  reach(since);
  return { way, film: answer(engine, 'film', { since, planned: [...steps] })!, reach };
};
