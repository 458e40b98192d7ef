/** PRO tips: their list, the actions on them, and whether they are implemented automatically. */
import {
  AUTOMATION_WORDS,
  AUTOMATIONS,
  TIP_KINDS,
  TIP_NAMES,
  TIP_STATES,
  type ProTip,
} from '../../domain/load/pro.ts';
import { arrayId, clusterId, hostId, jobId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

const tag = 'PRO tips';

const filter = <S extends z.ZodType>(schema: S, description: string) =>
  schema
    .nullable()
    .default(null as never)
    .meta({ description: `${description}; null: any` });

const choice = z.strictObject({
  tip: filter(z.enum(TIP_KINDS).meta({ 'x-words': TIP_NAMES }), 'The kind of the tip'),
  vm: filter(vmId, 'The virtual machine that is its source'),
  host: filter(hostId, 'The host that is its source'),
  array: filter(arrayId, 'The array that is its source'),
});

const settings = z.strictObject({
  automatic: z.enum(AUTOMATIONS).meta({
    title: 'Implement automatically',
    description: 'Critical tips migrate a virtual machine. Warnings may also restart one',
    'x-words': AUTOMATION_WORDS,
  }),
});

export const PRO_DETAILS = {
  implementTip: {
    tag,
    summary: 'Implement PRO tip: VMM does what the first open tip that matches recommends',
    body: choice,
  },
  dismissTip: {
    tag,
    summary:
      'Dismiss PRO tip: the first open tip that matches is hidden for a day, or until its source changes',
    body: choice,
  },
  configurePro: {
    tag,
    summary: 'PRO settings: which PRO tips of a cluster are implemented automatically',
    body: settings,
    ifMatch: 'the PRO settings',
    present: 'proSettings',
  },
} as const;

/** The arguments as the journal stores them. */
export const proArgs = {
  implementTip: z.object(choice.shape),
  dismissTip: z.object(choice.shape),
  configurePro: z.object({ cluster: clusterId, ...settings.shape }),
};

export const proSettings = operation({
  method: 'GET',
  path: '/clusters/{cluster}/pro',
  tag,
  summary: 'PRO settings of a cluster',
  params: z.strictObject({ cluster: clusterId }),
  answer: { status: 200, schema: z.object(settings.shape) },
});

const sentence = (description: string) => z.string().meta({ description });

const tip = z
  .object({
    id: sentence('Its kind and its source. The jobs of the tip have it as `proTipId`'),
    kind: z.enum(TIP_KINDS),
    severity: z.enum(['Critical', 'Warning']),
    vm: vmId.nullable(),
    host: hostId.nullable(),
    array: arrayId.nullable(),
    cluster: clusterId.nullable(),
    text: sentence('The condition'),
    reason: sentence('The figures behind it'),
    advice: sentence('What Implement does, or what else helps'),
    remedy: z
      .union([
        z.object({ kind: z.enum(['live', 'quick', 'restart']), vm: vmId, to: hostId }),
        z.object({ kind: z.enum(['processors', 'memory']), vm: vmId, amount: z.int() }),
      ])
      .nullable()
      .meta({ description: 'null if the tip cannot be implemented' }),
    state: z.enum(TIP_STATES),
    job: jobId.nullable().meta({ description: 'The last job that implemented or dismissed it' }),
    error: sentence('Why that job failed').nullable(),
  })
  .meta({ id: 'ProTip' }) satisfies z.ZodType<ProTip>;

export const proTips = operation({
  method: 'GET',
  path: '/pro-tips',
  tag,
  summary:
    'PRO tips: the open ones first, then those that are dismissed or were implemented in the last hour',
  answer: { status: 200, schema: z.object({ items: z.array(tip), total: z.int(), next: z.null() }) },
});
