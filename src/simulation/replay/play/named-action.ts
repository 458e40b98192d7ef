/** Converts an action with ids to the form of a datacenter file, with names. */
import { namingFields, argumentsWith, type ActionName } from '../../domain/actions.ts';
import { faultValues, isTarget, type Fault } from '../../domain/faults.ts';
import type { AnyId, FaultId } from '../../domain/ids.ts';
import type { TakenAction } from '../../domain/exercise/attempt.ts';
import type { TimedAction } from '../../domain/scenario.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/checks/names.ts';

const namesOf = (world: World, ids: unknown): string | string[] => {
  const nameOf = (id: unknown) => nameIn(world)(String(id) as AnyId);
  return Array.isArray(ids) ? ids.map(nameOf) : nameOf(ids);
};

const faultFieldsOf = (world: World, fault: Fault | undefined): object =>
  fault === undefined
    ? {}
    : {
        fault: fault.kind,
        ...Object.fromEntries(
          faultValues(fault).map(([name, field, value]) => [
            name,
            isTarget(field) ? namesOf(world, value) : value,
          ]),
        ),
      };

const fieldsOf = (world: World, name: ActionName, args: Record<string, unknown>): object => {
  if (name === 'injectFault') return faultFieldsOf(world, args.fault as Fault);
  if (name === 'healFault') return faultFieldsOf(world, world.faults[args.fault as FaultId]?.fault);
  // Drops the arguments that a datacenter file does not have: legacy ones, and the forecast that a dialog showed.
  const fields = { ...args };
  for (const field of argumentsWith(name, ({ inFile }) => inFile === null)) delete fields[field];
  for (const field of argumentsWith(name, ({ orNull }) => orNull))
    if (fields[field] === null) delete fields[field];
  for (const [field, kind] of namingFields(name)) {
    const id = fields[field];
    if (id === undefined || id === null) continue;
    fields[field] = kind === 'job' ? Number((id as string).slice('job:'.length)) : namesOf(world, id);
  }
  return fields;
};

/**
 * Returns the action with names instead of ids. It must be called before the action runs, which may rename or remove
 * its objects.
 */
export const namedAction = (world: World, { at, name, args }: TakenAction): TimedAction =>
  ({
    at,
    do: name,
    ...fieldsOf(world, name as ActionName, args as Record<string, unknown>),
  }) as TimedAction;
