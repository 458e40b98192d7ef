/** Generates one API operation for each action of the catalog. */
import {
  ACTION_NAMES,
  ACTIONS,
  actionOf,
  type FieldsOf,
  type ObjectOf,
} from '../../simulation/domain/actions.ts';
import { RESOURCE_SETTINGS } from '../../simulation/domain/actions/clusters.ts';
import { allOptional, mapValues, type ObjectKind } from '../../simulation/domain/actions/field.ts';
import { hasJob, type JobKind } from '../../simulation/domain/actions/job-labels.ts';
import type { FieldValues } from '../../simulation/domain/actions/values.ts';
import {
  acceptedSchema,
  allHealedSchema,
  healedSchema,
  injectedSchema,
  type CommandName,
} from './commands.ts';
import { fieldSchemasOf } from './fields.ts';
import { OBJECT_IDS } from './ids.ts';
import { faultSchema } from './management.ts';
import { operation, type Operation, type SettingsOperationName } from './operation.ts';
import { z } from './schema.ts';

const nothing = z.strictObject({});
const PARAMS = mapValues(OBJECT_IDS, (id, kind) => z.strictObject({ [kind]: id }));

/** Overrides for the operations that cannot be derived from their catalog row alone. */
const IRREGULAR = {
  configureResource: { body: z.strictObject(fieldSchemasOf(allOptional(RESOURCE_SETTINGS))) },
  injectFault: { body: faultSchema, answer: { status: 201, schema: injectedSchema } },
  healFault: { method: 'DELETE', body: null },
  healEverything: { method: 'DELETE', body: null, answer: { status: 200, schema: allHealedSchema } },
} as const satisfies { [N in CommandName]?: Partial<Operation> };

/** The API path and documentation tag for each kind of object. */
const OBJECT_PATHS: Record<Exclude<ObjectKind, 'server'>, readonly [path: string, tag: string]> = {
  vm: ['/virtual-machines', 'Virtual machines'],
  guestCluster: ['/guest-clusters', 'Virtual machines'],
  host: ['/hosts', 'Hosts'],
  hostGroup: ['/host-groups', 'Hosts'],
  site: ['/sites', 'Hosts'],
  cluster: ['/clusters', 'Clusters'],
  network: ['/networks', 'Clusters'],
  group: ['/groups', 'Clusters'],
  resource: ['/resources', 'Clusters'],
  lun: ['/storage/luns', 'Storage'],
  array: ['/arrays', 'Storage'],
  store: ['/backup-stores', 'Storage'],
  libraryItem: ['/library', 'Library'],
  fault: ['/faults', 'Faults'],
  job: ['/jobs', 'Jobs'],
};

/** Long operations respond immediately with their job, so that clients can follow its progress. */
const accepted = { status: 202, schema: acceptedSchema } as const;
const done = { status: 200, schema: healedSchema } as const;

/**
 * The action catalog, typed so that the compiler checks that each row's `present` names a settings operation. The
 * catalog itself cannot import the API's operation names.
 */
const ROWS: Record<CommandName, { summary: string; present?: SettingsOperationName }> = ACTIONS;

const operationOf = (name: CommandName): Operation => {
  const { on, path, summary, tag, fields = {}, ifMatch = null } = actionOf(name);
  const [collection, defaultTag] =
    on === null && path !== null ? ['', 'Datacenter'] : OBJECT_PATHS[on ?? 'fault'];
  const sent = Object.entries(fields).flatMap(([key, field]) =>
    field.inRequest === false ? [] : [[key, { ...field, ...field.inRequest }] as const],
  );
  const regular = operation({
    method: 'POST',
    path: collection + (on === null ? '' : `/{${on}}`) + (path === null ? '' : `/${path}`),
    tag: tag ?? defaultTag,
    summary,
    params: on ? PARAMS[on] : nothing,
    body: z.strictObject(fieldSchemasOf(Object.fromEntries(sent))),
    answer: hasJob(name) ? accepted : done,
    ifMatch,
    present: ROWS[name].present ?? null,
  });
  return { ...regular, ...(IRREGULAR as { [N in CommandName]?: Partial<Operation> })[name] };
};

type Regular<N extends CommandName> = Omit<Operation, 'params' | 'query' | 'body' | 'answer'> & {
  params: z.ZodObject<Pick<typeof OBJECT_IDS, ObjectOf<N>>, z.core.$strict>;
  query: typeof nothing;
  body: z.ZodType<FieldValues<FieldsOf<N>>, FieldValues<FieldsOf<N>, 'request'>>;
  answer: N extends JobKind ? typeof accepted : typeof done;
};

type Irregular = typeof IRREGULAR;

export const commandOperations = Object.fromEntries(
  ACTION_NAMES.map((name) => [name, operationOf(name)]),
) as {
  [N in CommandName]: N extends keyof Irregular
    ? Omit<Regular<N>, keyof Irregular[N]> & Irregular[N]
    : Regular<N>;
};
