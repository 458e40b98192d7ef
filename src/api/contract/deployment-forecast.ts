/** Query and response schemas for the forecast of an action that creates a virtual machine. */
import { ACTIONS, argumentsOf } from '../../simulation/domain/actions.ts';
import type { ActionField } from '../../simulation/domain/actions/field.ts';
import type { DeploymentForecast, PlannedDeployment } from '../../simulation/domain/machines/deployment.ts';
import { refusalSchema } from './answers.ts';
import { fieldSchemasOf, valueSchemaOf } from './fields.ts';
import { arrayId, hostId, libraryItemId, lunId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';
import { warnings } from './forecast.ts';

const { fields } = ACTIONS.createVm;
const shape = fieldSchemasOf(fields);
/** A query omits a field that a request body would set to null. */
const optionalField = (field: ActionField) => valueSchemaOf(field).optional();
const number = z.coerce.number<number | string>({ error: 'a number' }).optional();
const flag = z.enum(['true', 'false']).optional();

const parameters = z.strictObject({
  action: z
    .enum(['createVm', 'cloneVm', 'deployVm'])
    .meta({ description: 'The operation that would be called. The other parameters are its fields' }),
  vm: vmId.optional().meta({ description: 'Required for cloneVm' }),
  libraryItem: libraryItemId.optional().meta({ description: 'Required for deployVm' }),
  name: optionalField(fields.name),
  source: optionalField(fields.source),
  hardwareProfile: optionalField(fields.hardwareProfile),
  guestProfile: optionalField(fields.guestProfile),
  guest: optionalField(fields.guest),
  app: optionalField(fields.app),
  ramMB: number,
  vcpus: number,
  diskMB: number,
  diskType: optionalField(fields.diskType),
  generation: z.coerce.number().optional(),
  configurationVersion: optionalField(fields.configurationVersion),
  host: optionalField(fields.host),
  lun: optionalField(fields.lun),
  newLun: optionalField(fields.newLun),
  newLunKind: shape.newLunKind,
  driveLetter: flag,
  mountedUnder: shape.mountedUnder,
  passThrough: shape.passThrough,
  highlyAvailable: flag,
  start: flag,
});
type Parameters = z.infer<typeof parameters>;

const argsIn = ({ action, highlyAvailable, start, driveLetter, ...others }: Parameters) =>
  z.strictObject(fieldSchemasOf(argumentsOf(action))).safeParse({
    ...others,
    ...(highlyAvailable && { highlyAvailable: highlyAvailable === 'true' }),
    ...(start && { start: start === 'true' }),
    ...(driveLetter && { driveLetter: driveLetter === 'true' }),
  });

const query = parameters.superRefine((query, issues) => {
  for (const issue of argsIn(query).error?.issues ?? []) {
    const isExtra = issue.code === 'unrecognized_keys';
    const message = isExtra ? `left out for ${query.action}` : issue.message;
    issues.addIssue({ code: 'custom', path: isExtra ? [issue.keys[0]] : issue.path, message });
  }
});

/** Returns the action that a valid query names, with its defaults. */
export const plannedDeployment = (query: Parameters): PlannedDeployment =>
  ({ action: query.action, ...argsIn(query).data }) as PlannedDeployment;

const lunChoice = z
  .object({
    id: lunId.nullable().meta({ description: 'null: a LUN that would be created' }),
    name: z.string(),
    array: arrayId,
    freeMB: z.number(),
    isShared: z.boolean(),
  })
  .meta({ id: 'LunChoice' });

const forecast = z
  .object({
    refusal: refusalSchema.nullable().meta({ description: 'Why the action would be refused now' }),
    plan: z
      .object({
        host: hostId,
        highlyAvailable: z.boolean(),
        lun: lunChoice,
        filesMB: z.number().meta({ description: 'What is copied or written, MiB' }),
        times: z.object({ copyMs: z.number(), setupMs: z.number(), startMs: z.number() }).nullable().meta({
          description:
            'The job copies and sets up; startMs is the time from its end until users can reach the virtual machine, or 0. null: the job would fail, or take more than four hours',
        }),
      })
      .nullable(),
    warnings,
    luns: z.array(lunChoice).meta({ description: 'Up to 50 LUNs that could take the files on that host' }),
  })
  .meta({ id: 'DeploymentForecast' }) satisfies z.ZodType<DeploymentForecast>;

export const deploymentForecast = operation({
  method: 'GET',
  path: '/deployment-forecast',
  tag: 'Virtual machines',
  summary: 'Where a new virtual machine would go, and how long it would take to create. Nothing is changed',
  query,
  answer: { status: 200, schema: forecast },
});
