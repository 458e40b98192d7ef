/**
 * The repairs of a drill. A repair whose object the learner names is requested as `id:NAME`, so the list does not
 * reveal the cause.
 */
import type { Scenario } from '../scenario.ts';
import type { Drill, DrillRepair } from './drill.ts';

export const REPAIR_OBJECTS = ['vm', 'host', 'lun', 'array', 'network', 'cluster'] as const;
export type RepairObject = (typeof REPAIR_OBJECTS)[number];

export const repairObjectsIn = (scenario: Scenario, of: RepairObject): string[] =>
  (of === 'lun' ? scenario.arrays.flatMap(({ luns }) => luns) : scenario[`${of}s`]).map(({ name }) => name);

export const requestFor = (id: string, name: string): string => `${id}:${name}`;

/** Returns the repair whose object a request names, and that name. */
export const openRepairIn = <R extends Pick<DrillRepair, 'id' | 'of'>>(
  repairs: readonly R[],
  request: string,
) => {
  const repair = repairs.find(({ id, of }) => of && request.startsWith(requestFor(id, '')));
  return repair && { repair, of: repair.of!, name: request.slice(repair.id.length + 1) };
};

/** Returns the requested repair, or undefined if the drill does not offer it. */
export const repairIn = (drill: Drill, request: string): DrillRepair | undefined => {
  const { repairs, scenario, variants } = drill;
  const listed = repairs.find(({ id, of }) => id === request && !of);
  const open = openRepairIn(repairs, request);
  if (listed || !open || !repairObjectsIn(scenario, open.of).includes(open.name)) return listed;
  const { repair, of, name } = open;
  // The hidden fault supplies the other fields, such as the network whose adapter has failed.
  const hidden = [scenario.orders, ...variants.map((one) => one.hidden)]
    .flat()
    .find(
      (action) =>
        'fault' in action && action.fault === repair.heals.fault && Reflect.get(action, of) === name,
    );
  const heals = { ...hidden, ...repair.heals, [of]: name };
  return { id: request, text: `${repair.text} ${name}`, takes: repair.takes, heals };
};
