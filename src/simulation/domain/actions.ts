/**
 * The catalog of actions: one row each, with its table of fields. The first render does not load this module, so job
 * labels are in `actions/job-labels.ts`.
 */
import { BUSINESS_ACTIONS } from './actions/business.ts';
import { CLUSTER_ACTIONS } from './actions/clusters.ts';
import type { Action, Actions, ActionField, ActionFields, ObjectKind } from './actions/field.ts';
import { INFRASTRUCTURE_ACTIONS } from './actions/infrastructure.ts';
import { LIFECYCLE_ACTIONS } from './actions/lifecycle.ts';
import { MACHINE_ACTIONS } from './actions/machines.ts';
import { NODE_ACTIONS } from './actions/nodes.ts';
import { NOTE_ACTIONS } from './actions/notes.ts';
import { PLACEMENT_ACTIONS } from './actions/placement.ts';
import { PROVISIONING_ACTIONS } from './actions/provisioning.ts';
import { REPLICA_ACTIONS } from './replica/action-rows.ts';
import { SETUP_ACTIONS } from './actions/setup.ts';
import { SITE_ACTIONS } from './actions/sites.ts';
import { DATA_PROTECTION_ACTIONS, LUN_ACTIONS, POOL_ACTIONS, VOLUME_ACTIONS } from './actions/storage.ts';
import type { ArgumentForm, FieldValues } from './actions/values.ts';
import { VMWARE_ACTIONS } from './actions/vmware.ts';
import { UPGRADE_ACTIONS } from './actions/upgrades.ts';
import { RUNBOOK_ACTIONS } from './failures/action.ts';
import { BACKUP_ACTIONS } from './backup/action-rows.ts';

/** The OpenAPI document, the forms and the search list the actions in this order. */
export const ACTIONS = {
  ...MACHINE_ACTIONS,
  ...PROVISIONING_ACTIONS,
  ...LIFECYCLE_ACTIONS,
  ...NODE_ACTIONS,
  ...PLACEMENT_ACTIONS,
  ...CLUSTER_ACTIONS,
  ...BUSINESS_ACTIONS,
  ...RUNBOOK_ACTIONS,
  ...VOLUME_ACTIONS,
  ...VMWARE_ACTIONS,
  ...LUN_ACTIONS,
  ...POOL_ACTIONS,
  ...DATA_PROTECTION_ACTIONS,
  ...BACKUP_ACTIONS,
  ...NOTE_ACTIONS,
  ...REPLICA_ACTIONS,
  ...INFRASTRUCTURE_ACTIONS,
  ...SETUP_ACTIONS,
  ...SITE_ACTIONS,
  ...UPGRADE_ACTIONS,
  injectFault: { on: null, path: null, summary: 'Inject fault', fields: { fault: { is: 'fault' } } },
  healFault: { on: 'fault', path: null, summary: 'Heal fault: the fault ends, and its cause is repaired' },
  healEverything: {
    on: null,
    path: null,
    summary: 'Heal everything: all active faults end at the same time',
  },
  cancelJob: {
    on: 'job',
    path: 'cancel',
    summary: 'Cancel job: possible only while the changes of the job can still be undone',
  },
} as const satisfies Actions;

type Rows = typeof ACTIONS;
export type ActionName = keyof Rows;

/** The kind of object of an action; `never` if it has none. */
export type ObjectOf<N extends ActionName> = NonNullable<Rows[N]['on']>;

export type FieldsOf<N extends ActionName> = Rows[N] extends { fields: infer Own }
  ? Own
  : Record<never, never>;

type ArgumentsIn<In extends ArgumentForm> = {
  [N in ActionName]: FieldValues<{ [Kind in ObjectOf<N>]: { is: 'id'; of: Kind } } & FieldsOf<N>, In>;
};

/** The arguments of each action: its object and its fields. */
export type ActionArgs = ArgumentsIn<'args'>;
/** The arguments with names instead of ids, as in a scenario. */
export type NamedArgs = ArgumentsIn<'order'>;

/** The actions that take nothing but an object of one of these kinds. */
export type PlainAction<Kind extends ObjectKind = ObjectKind> = {
  [N in ActionName]: Rows[N]['on'] extends Kind
    ? keyof NamedArgs[N] extends Rows[N]['on']
      ? N
      : never
    : never;
}[ActionName];

export const ACTION_NAMES = Object.keys(ACTIONS) as readonly ActionName[];

export const isAction = (name: string): name is ActionName => Object.hasOwn(ACTIONS, name);

export const actionOf = (name: ActionName): Action => ACTIONS[name];

/** Returns the arguments of an action as fields. The first is its object. */
export const argumentsOf = (name: ActionName): ActionFields => {
  const { on, fields } = actionOf(name);
  return { ...(on && { [on]: { is: 'id', of: on } }), ...fields };
};

/** Returns the names of the arguments that pass a test. */
export const argumentsWith = (name: ActionName, test: (field: ActionField) => unknown): string[] =>
  Object.entries(argumentsOf(name)).flatMap(([key, field]) => (test(field) ? [key] : []));

/** Whether an action takes nothing but its object. What a dialog adds, such as its forecast, does not count. */
export const isPlain = (name: ActionName): name is PlainAction => {
  const { on, fields = {} } = actionOf(name);
  return on !== null && Object.values(fields).every(({ inFile }) => inFile === null);
};

export const plainActions = <Kind extends ObjectKind>(kind: Kind): PlainAction<Kind>[] =>
  ACTION_NAMES.filter((name): name is PlainAction<Kind> => ACTIONS[name].on === kind && isPlain(name));

/** Actions whose fields are only options, and do not decide whether the action is possible. */
const WITH_OPTIONS = ['backUpVm', 'cancelFailover'] as const;

/** The actions that are accepted or refused for their object alone. */
export type DirectAction = PlainAction | (typeof WITH_OPTIONS)[number];

export const isDirect = (name: ActionName): name is DirectAction =>
  isPlain(name) || WITH_OPTIONS.some((it) => it === name);

export const directActions = (kind: ObjectKind): DirectAction[] =>
  ACTION_NAMES.filter(isDirect).filter((name) => ACTIONS[name].on === kind);

type Naming = readonly [field: string, kind: ObjectKind];

const namingIn = (name: ActionName): Naming[] =>
  Object.entries(argumentsOf(name)).flatMap(([key, field]) => {
    const one = field.is === 'list' ? field.of : field;
    return one.is === 'id' ? [[key, one.of] as const] : [];
  });

const NAMING = new Map(ACTION_NAMES.map((name) => [name, namingIn(name)]));

/** Returns the arguments that name objects, one or a list, with their kinds. The first is the object of the action. */
export const namingFields = (name: ActionName): readonly Naming[] => NAMING.get(name)!;

/** Returns the arguments that give a name to a new or renamed object, with its kind. */
export const creatingFields = (name: ActionName): [field: string, kind: ObjectKind | 'service'][] => {
  const { on, becomes, fields = {} } = actionOf(name);
  const named = Object.entries(fields).flatMap(([key, { creates }]) => (creates ? [[key, creates]] : []));
  return [...(on && becomes ? [[on, becomes]] : []), ...named] as ReturnType<typeof creatingFields>;
};
