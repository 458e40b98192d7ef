/**
 * Operations for the diagnosis and the recovery plan. Running a plan starts ordinary actions, each at its scheduled
 * time.
 */
import { ABSENCES, REMEDIES, WITNESS_OBSTACLES } from '../../simulation/domain/diagnosis.ts';
import type { RecoveryStep, DescribedPlan } from '../../simulation/domain/outages/recovery-plan.ts';
import type { WaysAhead } from '../../simulation/domain/outages/unattended.ts';
import { copyStep, missingDisks } from './copy-loss.ts';
import { clusterId, guestClusterId, hostId, nodeId, siteId, vmId } from './ids.ts';
import { operation } from './operation.ts';
import { z } from './schema.ts';

export const RECOVERY_TAG = 'Recovery';
const tag = RECOVERY_TAG;

const time = (description: string) =>
  z.int().meta({ description: `${description}, in simulated milliseconds since the start` });

const described = <S extends z.ZodType>(schema: S, description: string) => schema.meta({ description });

/** An object of which the contract fixes only `kind`. Its other fields depend on the kind, and new kinds may be added. */
const ofKind = z.looseObject({ kind: z.string() });

const stop = z.object({
  lacks: described(
    z.enum(['votes', 'network', 'directory', 'time', 'power']),
    'Too few nodes are running; they cannot reach each other; no domain controller responds; or nothing is missing',
  ),
  cuts: described(z.array(ofKind), 'The faults that separate its nodes'),
  witness: described(
    z.enum(WITNESS_OBSTACLES).nullable(),
    'What is wrong with the witness, if its vote would be enough',
  ),
  controllers: described(
    z.array(z.object({ server: z.string(), why: z.string() })).nullable(),
    'The domain controllers that do not respond; null while one does',
  ),
  array: described(ofKind.nullable(), 'What is wrong with an array that has disks of the cluster'),
  nodesShort: described(z.int().nullable(), 'How many more nodes are enough for quorum'),
  voters: described(
    z.array(hostId),
    'If some nodes have no current vote: the nodes that have one',
  ).optional(),
  startsAt: time('When it is expected to run again').nullable(),
});

const sides = z.array(z.object({ nodes: z.array(nodeId), hasWitness: z.boolean(), votes: z.int() }));

const cluster = z.object({
  cluster: clusterId,
  model: z.enum(['NM', 'NDM', 'NFSM', 'DO', 'NCM']),
  total: z.int(),
  need: z.int(),
  sides: described(
    sides,
    'Nodes that can reach each other, and their votes. The first side has quorum, or else the most votes',
  ),
  split: described(
    sides,
    'The sides of a running cluster whose nodes cannot all reach each other, also before it notices',
  ).optional(),
  absent: z.array(
    z.object({
      host: hostId,
      why: z.enum(ABSENCES),
      isGoingDown: described(z.literal(true), 'It restarts, and has not begun to boot yet').optional(),
    }),
  ),
  stop: described(stop.nullable(), 'Why it is not running; null if it is'),
  isAboutToStop: described(
    z.boolean(),
    'It still runs, but has lost the votes that it needs, or is about to',
  ),
  canRetryWitness: described(z.boolean(), 'Its witness has failed, and can be brought online again'),
});

const someWithLoss = (description: string, loss: string) =>
  described(z.looseObject({ vms: z.array(vmId), mostLostMs: time(loss) }).optional(), description);

const blocked = z.object({
  vms: z.array(vmId),
  blocker: described(ofKind, 'What keeps them unavailable now. The other fields depend on the kind'),
  retryAt: time('When the cluster will have tried all of them again, or their failed volumes').nullable(),
  remedy: described(z.enum(REMEDIES).nullable(), 'The action that would bring each of them back now'),
  behind: described(
    ofKind.optional(),
    'The obstacle that would keep them from starting on every host after the blocker has been removed',
  ),
  replicas: someWithLoss(
    'Those that could fail over to their replicas',
    'The most work that this would lose',
  ),
  copies: described(
    z.looseObject({ vms: z.array(vmId) }).optional(),
    'If their array lost its data: those that have a copy in another site',
  ),
  backups: someWithLoss(
    'If their LUN is lost: the machines that have a backup',
    'The most work that a restore would lose',
  ),
  isCrowded: described(
    z.literal(true).optional(),
    'Each could start, but a host lacks the memory for all that it owns. While they are starting, the whole cluster does',
  ),
});

const warning = z.object({
  id: described(z.string(), 'Unique among the warnings of an instant'),
  kind: described(
    z.string(),
    'Such as noPower, quarantined, drainFailed or witnessFailed. New kinds may be added',
  ),
  severity: z.enum(['serious', 'warning', 'note']),
  on: described(z.string(), 'The id of its host, cluster, array, network or first LUN'),
  since: time('When it began').nullable(),
  isIntended: described(z.boolean(), 'An administrator asked for it, such as a paused node'),
  text: described(z.string(), 'What is so, and its cause'),
  remedy: described(z.string(), 'What ends it; empty if there is nothing to do now'),
});

const diagnosis = z
  .object({
    problems: z.array(
      z.object({
        text: z.string(),
        kind: z.string(),
        cluster: clusterId.nullable(),
        vms: z.array(vmId),
        guestCluster: described(guestClusterId, 'If the problem is that of its application').optional(),
        services: described(z.array(z.string()), 'The services whose users wait because of it'),
        next: described(z.string(), 'The end of `text`: a next step or a time. Never empty while users wait'),
      }),
    ),
    warnings: described(
      z.array(warning),
      'Trouble that need not have stopped a virtual machine, but leaves less protection',
    ),
    plan: described(
      z.array(z.looseObject({ at: z.string(), do: z.string() })),
      'The recovery plan as timed actions, which can be appended to `orders` in the datacenter file',
    ),
    outlook: described(z.string(), 'What the plan achieves, and what it cannot'),
    clusters: described(z.array(cluster), 'The clusters that are stopped or incomplete'),
    machines: described(z.array(blocked), 'The unavailable virtual machines, grouped by what blocks them'),
  })
  .meta({ id: 'Diagnosis' });

// A step of a recovery plan. Its arguments are those of the named action, which the contract describes at that action's
// path.
const step = z.object({
  at: time('When it is taken'),
  name: described(z.string(), 'The operation of the action'),
  args: z.record(z.string(), z.union([z.string(), z.number(), z.array(z.string())])),
  flags: described(
    z.record(z.string(), z.boolean().nullable()).optional(),
    'Further arguments, which are true, false or null',
  ),
  fault: described(ofKind.optional(), 'The fault that a repair heals'),
}) as unknown as z.ZodType<RecoveryStep>;

const failover = z.object({
  site: siteId,
  to: siteId,
  forced: z.boolean(),
  updateDns: z.boolean(),
  back: z.array(vmId),
  backAt: time('When all virtual machines in `back` are available again, with usual durations'),
  missingDisks,
  workLostMs: described(z.int(), 'How much of the latest work the copies lack'),
  isQuicker: described(z.boolean(), 'It brings back all that the steps of the plan do, and sooner'),
  text: z.string(),
});

const quickerCopy = failover.pick({ workLostMs: true, missingDisks: true, text: true }).extend({
  vm: vmId,
  copy: described(z.string(), 'Its id in the list of copies'),
  name: z.string(),
  steps: described(z.array(copyStep), 'The actions that go back to it'),
  backAt: time('When the virtual machine is available again'),
});

const plan = z
  .object({
    at: time('The instant for which it was made'),
    isTried: described(z.boolean(), 'False if too much is down to try a plan; it is then empty'),
    stages: z.array(
      z.object({
        steps: z.array(step),
        text: z.string(),
        risk: described(z.string().nullable(), 'What it can cost, if it risks data'),
        isReady: described(z.boolean(), 'Whether it can be taken alone now'),
        isForProtection: described(
          z.boolean(),
          'It ends a warning; the virtual machines would come back without it',
        ),
      }),
    ),
    back: z.array(vmId),
    backAt: time('When all virtual machines in `back` are available again'),
    spared: described(z.array(vmId), 'The virtual machines that would go down without the plan'),
    keptDown: described(z.array(vmId), 'The virtual machines that were stopped on purpose, and stay so'),
    lost: described(z.array(vmId), 'The virtual machines that the plan finds no way to bring back'),
    applications: described(
      z.array(
        z.object({ guestCluster: guestClusterId, backAt: time('When it is available again').nullable() }),
      ),
      'The applications of guest clusters that are unavailable. `backAt` is null if the plan does not bring one back',
    ).optional(),
    mended: described(z.array(z.string()), 'The ids of the warnings of the diagnosis that end with the plan'),
    mendedAt: time('When all warnings in `mended` have ended'),
    protection: described(
      z.object({
        isRestored: z.boolean(),
        isOpen: described(z.boolean(), 'The plan cannot tell whether all other warnings will end'),
        remaining: z.array(z.string()),
        offline: described(z.array(z.string()), 'Witnesses that only wait to be brought online'),
        unchanged: described(z.array(z.string()), 'States that an administrator has chosen'),
      }),
      'What `outlook` says of the warnings, by their ids',
    ).optional(),
    disturbed: described(
      z.array(vmId),
      'The virtual machines that are unavailable for a while apart from the recovery, as in a failback',
    ),
    outlook: z.string(),
    effect: described(z.string(), 'The main result of the steps, in short, and the machines that stay down'),
    helpsMachines: described(
      z.boolean(),
      'Whether the steps bring virtual machines or applications back, bring them back sooner, or keep them up',
    ),
    failover: described(
      failover.nullable(),
      'A site failover that would help, with the arguments of failOverSite. Carrying out the plan does not start it',
    ),
    replicaFailover: described(
      failover
        .omit({ site: true, to: true, forced: true, updateDns: true })
        .extend({
          turnOff: z.array(vmId),
          connect: z.array(vmId).optional(),
          former: z.array(vmId).optional(),
        })
        .optional(),
      'What failOverVm would do for the virtual machines in `back`, if that would help. Those in `turnOff` need turnOffVm first, and those in `connect` need their network adapter connected afterward. Those in `former` return to their former primary',
    ),
    quickerCopies: described(
      z.array(quickerCopy).optional(),
      'Clean copies that bring an encrypted virtual machine back much sooner than the plan, but lose more work',
    ),
  })
  .meta({ id: 'RecoveryPlan' }) satisfies z.ZodType<DescribedPlan>;

const pricedWait = z
  .object({
    ms: described(z.int(), 'The time in which people are held up'),
    cost: described(z.number().nullable(), 'null if nothing that stops has a price'),
  })
  .nullable();

const wayBack = z
  .object({
    plan,
    stages: plan.shape.stages,
    normalAt: time('When the last step has had its effect'),
    wait: described(
      pricedWait,
      'The rest of the incident in progress; null if there is none, or it does not end',
    ),
    isHeldUp: described(z.boolean(), 'People wait or work slowly now'),
    shortensWait: described(z.boolean(), 'The steps end that sooner'),
    failoverWaits: described(
      z.object({ site: pricedWait, replicas: pricedWait, copies: z.array(pricedWait).optional() }),
      'The same as `wait`, after each failover or quicker copy that `plan` offers instead',
    ),
    downtime: described(pricedWait, 'The later incidents, which the steps cause'),
    remains: z.object({
      down: described(z.array(vmId), 'The virtual machines that stay unavailable'),
      away: described(z.array(vmId), 'Those that cannot return to their host'),
      warnings: described(z.array(z.string()), 'The ids of the warnings at the end'),
      faults: described(z.int(), 'The number of active faults that none of these warnings names'),
      isHindered: described(z.boolean(), 'People still wait, or work slowly'),
    }),
    unattended: described(
      z
        .object({
          waitEndsAt: time('The end of the incident in progress').nullable(),
          keepsWaiting: described(z.boolean(), 'People do not stop waiting'),
          down: described(z.array(vmId), 'The virtual machines that stay unavailable unintentionally'),
          ended: described(z.array(z.string()), 'The ids of the faults and warnings that end'),
        })
        .nullable(),
      'The course without any action; null if no virtual machine is down or slow, or the datacenter is too large to play it',
    ),
    summary: described(z.string(), 'What the steps do'),
    text: described(z.string(), 'The summary with its figures, and what remains; empty without steps'),
  })
  .meta({ id: 'WayBack' }) satisfies z.ZodType<WaysAhead>;

export const recoveryOperations = {
  diagnosis: operation({
    method: 'GET',
    path: '/diagnosis',
    tag,
    summary: 'What keeps clusters and virtual machines down now, and the actions that bring them back',
    answer: { status: 200, schema: diagnosis },
  }),
  recoveryPlan: operation({
    method: 'GET',
    path: '/recovery-plan',
    tag,
    summary:
      'The repairs and actions that bring everything back, as they were tried on a copy of the datacenter',
    answer: { status: 200, schema: plan },
  }),
  wayBack: operation({
    method: 'GET',
    path: '/way-back',
    tag,
    summary:
      'The way back to normal: recovery plans until none is left, and then the return of displaced virtual machines',
    answer: { status: 200, schema: wayBack },
  }),
  carryOutPlan: operation({
    method: 'POST',
    path: '/recovery-plan/carry-out',
    tag,
    summary:
      'Carry out the recovery plan: later steps follow at their times, unless another action comes first',
    body: z.strictObject({
      mayRiskData: described(
        z.boolean().default(false),
        'Whether the plan may force quorum or discard a saved state',
      ),
      untilNormal: described(
        z.boolean().optional(),
        'Carry out the whole way back to normal. The answer then has its `stages`, and its text as `outlook`',
      ),
    }),
    answer: { status: 202, schema: plan },
  }),
  stopPlan: operation({
    method: 'POST',
    path: '/recovery-plan/stop',
    tag,
    summary: 'Stop carrying out the recovery plan',
    body: z.strictObject({}),
    answer: {
      status: 200,
      schema: z.object({ dropped: described(z.int(), 'The number of steps that were not taken') }),
    },
  }),
};
