/** Runs the timed actions of a datacenter file, which refer to objects by name, as engine commands. */
import { namingFields, argumentsWith } from '../../domain/actions.ts';
import type { ObjectKind } from '../../domain/actions/field.ts';
import { faultSubject, traceTime } from '../../domain/outages/event-text.ts';
import {
  faultFields,
  isTarget,
  sameFault,
  type Fault,
  type FaultFieldName,
  type TargetKind,
} from '../../domain/faults.ts';
import { refusalText, type Refusal } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';
import type { TimedAction } from '../../domain/scenario.ts';
import type { SimMs } from '../../domain/units.ts';
import type { Args, CommandName } from '../../protocol/commands.ts';
import type { Engine } from './core.ts';
import type { World } from '../kernel/world.ts';
import { groupNamed, named, nameIn } from '../checks/names.ts';

type Outcome = { ok: true } | Refusal;
type ActionRunner = Pick<Engine, 'world' | 'order'>;

type FaultAction = Extract<TimedAction, { do: 'injectFault' | 'healFault' }>;

const TABLES = {
  host: 'hosts',
  hostGroup: 'hostGroups',
  site: 'sites',
  siteLink: 'siteLinks',
  network: 'networks',
  lun: 'luns',
  array: 'arrays',
  libraryItem: 'library',
  vm: 'vms',
  cluster: 'clusters',
  server: 'servers',
  store: 'stores',
  resource: 'resources',
  guestCluster: 'guestClusters',
} as const;

/**
 * Returns the id for a name; a file names jobs by number. An unknown name becomes an id that no object has, so that the
 * command refuses it.
 */
const idOf = (world: World, kind: ObjectKind | TargetKind, name: string): string => {
  if (kind === 'job' || kind === 'fault') return `${kind}:${name}`;
  return (kind === 'group' ? groupNamed(world, name) : named(world, TABLES[kind], name))?.id ?? `${kind}:0`;
};

/** Returns the id for a name, or the ids for a list of names. */
const idsOf = (world: World, kind: ObjectKind | TargetKind, names: unknown): string | string[] =>
  Array.isArray(names)
    ? names.map((name) => idOf(world, kind, String(name)))
    : idOf(world, kind, String(names));

/** Returns an action's fault, with names replaced by ids and defaults for omitted values. */
const faultOf = ({ world }: ActionRunner, action: FaultAction): Fault =>
  ({
    kind: action.fault,
    ...Object.fromEntries(
      faultFields(action.fault).map(([name, field]) => {
        const value = action[name as FaultFieldName];
        return [name, isTarget(field) ? idsOf(world, field.is, value) : (value ?? field.defaultValue)];
      }),
    ),
  }) as Fault;

/** Returns the fault that an action names, if it is active. */
export const activeFaultOf = (engine: ActionRunner, action: FaultAction) => {
  const wanted = faultOf(engine, action);
  return Object.values(engine.world.faults).find(({ fault }) => sameFault(fault, wanted));
};

const healed = (engine: ActionRunner, action: FaultAction): Outcome => {
  const active = activeFaultOf(engine, action);
  return active
    ? engine.order('healFault', { fault: active.id })
    : {
        ok: false,
        because: 'unknown-fault',
        field: 'fault',
        facts: { id: `${action.fault} on ${faultSubject(faultOf(engine, action), nameIn(engine.world))}` },
      };
};

const argsOf = (world: World, action: TimedAction): Args<CommandName> => {
  const { at: _, do: name, ...fields } = action;
  const args: Record<string, unknown> = fields;
  for (const field of argumentsWith(name, ({ orNull }) => orNull)) args[field] ??= null;
  for (const [field, kind] of namingFields(name))
    if (args[field] !== undefined && args[field] !== null) args[field] = idsOf(world, kind, args[field]);
  return args;
};

const dispatch = (engine: ActionRunner, action: TimedAction): Outcome => {
  if (action.do === 'injectFault') return engine.order('injectFault', { fault: faultOf(engine, action) });
  if (action.do === 'healFault') return healed(engine, action);
  return engine.order(action.do, argsOf(engine.world, action));
};

/**
 * Runs an action at the engine's current time. If an object does not exist, the refusal shows its name instead of the
 * placeholder id.
 */
export const runTimedAction = (engine: ActionRunner, action: TimedAction): Outcome => {
  const outcome = dispatch(engine, action);
  if (outcome.ok || !String(outcome.facts.id).endsWith(':0')) return outcome;
  const name: unknown = Reflect.get(action, outcome.field.replace('fault.', ''));
  return typeof name === 'string' ? { ...outcome, facts: { ...outcome.facts, id: name } } : outcome;
};

/** Returns the message for an action of the datacenter file that was refused. */
export const refusedActionText = (at: SimMs, action: TimedAction, refusal: Refusal): string =>
  `At ${traceTime(at)}, the order "${action.do}" in the datacenter file was refused: ${reasonAndNext(refusalText(refusal))}`;
