/**
 * Everything that can be configured, in the form that requests send and answers return. `x-words` has the label of each
 * choice, and `x-when` the choices in another field that a field depends on: the forms and the API document use both.
 */
import { groupResiliencyShape } from './resiliency.ts';
import { LETTERS } from '../../domain/storage/drive-letters.ts';
import { MEMORY_LIMITS, USUAL_MEMORY } from '../../domain/machines/memory-settings.ts';
import { OFFLINE_ACTIONS } from '../../domain/clusters/group-settings.ts';
import { POLICY_LIMITS } from '../../domain/clusters/policies.ts';
import { POWER_PLANS, POWER_PLAN_NAMES } from '../../domain/hosts/power.ts';
import { DAY, SECOND } from '../../domain/units.ts';
import { LARGEST } from '../../domain/versions.ts';
import { quorumModel } from './failover-cluster.ts';
import { hostId, lunId } from './ids.ts';
import { line, witnessShare } from './names.ts';
import { roleShape } from './roles.ts';
import { whole, z } from './schema.ts';
import { voteSettings } from './vote-settings.ts';

const amount = ([least, most]: readonly [number, number]) => whole(least, most);

const hour = whole(0, 23);

const groupShape = {
  preferredOwners: z
    .array(hostId)
    .max(LARGEST.nodes)
    .meta({ description: 'Nodes that the cluster tries first, in this order' }),
  autoFailback: z.boolean().meta({
    title: 'Allow failback',
    description: 'The group moves back automatically when a more preferred owner is available again',
  }),
  failbackWindow: z
    .strictObject({ start: hour.meta({ title: 'From' }), end: hour.meta({ title: 'To' }) })
    .nullable()
    .meta({
      title: 'Failback hours',
      description: 'Time of day when failback is allowed; null: at any time',
      'x-when': { autoFailback: [true] },
    }),
  failoverThreshold: whole(0, 100).nullable().meta({
    title: 'Maximum failures in the specified period',
    description:
      'After more failures than this in the period, the group stays Failed; null: number of nodes minus one',
  }),
  failoverPeriodMs: whole(SECOND, 366 * DAY).meta({
    title: 'Period',
    description: 'Period in which failures are counted',
  }),
  persistent: z.boolean().meta({
    title: 'Persistent mode',
    description:
      'Comes Online when the cluster starts; otherwise it stays Offline until an administrator brings it Online',
  }),
  autoStart: z.boolean().meta({
    description: 'Comes Online after a failover; otherwise it stays Offline on the new node',
  }),
  offlineAction: z.enum(['save', 'shutDown', 'shutDownForced', 'turnOff']).meta({
    description: 'What the cluster does with virtual machines when it takes them Offline',
    'x-words': OFFLINE_ACTIONS,
  }),
  ...groupResiliencyShape,
  ...roleShape,
  antiAffinity: z.array(line).max(8).meta({
    title: 'Anti-affinity classes',
    description: 'Virtual machines with the same class are kept on different nodes where possible',
  }),
};

/** In requests and in the journal: a setting that is left out does not change. */
export const groupSettings = z.strictObject(groupShape).partial();
/** The current settings, without an offline action if the virtual machines of the group have different ones. */
export const presentGroup = z.object(groupShape).partial({ offlineAction: true });

const possibleOwners = z
  .array(hostId)
  .max(LARGEST.nodes)
  .nullable()
  .meta({ description: 'Nodes that can own the resource; null: every node' });

const policyShape = {
  restartAction: z.literal([0, 1, 2]).meta({
    title: 'If the resource fails',
    'x-words': {
      0: 'Do not restart',
      1: 'Restart, but do not fail over',
      2: 'Restart, then fail over',
    },
  }),
  restartThreshold: amount(POLICY_LIMITS.restartThreshold).meta({
    title: 'Maximum restarts in the specified period',
    description: 'Restarts on the same node',
  }),
  restartPeriodMs: amount(POLICY_LIMITS.restartPeriodMs).meta({
    title: 'Period for restarts',
    description: 'Period in which restarts are counted',
  }),
  restartDelayMs: amount(POLICY_LIMITS.restartDelayMs).meta({
    description: 'Time between a failure and the restart',
  }),
  retryPeriodMs: amount(POLICY_LIMITS.retryPeriodMs).nullable().meta({
    title: 'Retry after',
    description: 'Time until the cluster tries a Failed resource again; null: never',
  }),
  looksAliveMs: amount(POLICY_LIMITS.looksAliveMs).meta({
    title: 'Basic health check',
    description: 'Time between two LooksAlive checks',
  }),
  isAliveMs: amount(POLICY_LIMITS.isAliveMs).meta({
    title: 'Thorough health check',
    description: 'Time between two IsAlive checks',
  }),
  pendingTimeoutMs: amount(POLICY_LIMITS.pendingTimeoutMs).meta({
    description: 'Maximum time to come Online or go Offline; cannot be longer than the deadlock timeout',
  }),
  deadlockTimeoutMs: amount(POLICY_LIMITS.deadlockTimeoutMs).meta({
    description:
      'If a health check takes longer than this, the cluster ends the Resource Monitor of the resource',
  }),
  separateMonitor: z.boolean().meta({
    title: 'Run in a separate Resource Monitor',
    description: 'If the Resource Monitor of this resource stops, other resources keep running',
  }),
};
const policies = z.strictObject(policyShape).partial();

/** The journal stores the policies in an object of their own; a request has them beside the possible owners. */
export const resourceSettings = z.strictObject({ possibleOwners, policies }).partial();
export const resourceBody = z.strictObject({ possibleOwners, ...policyShape }).partial();
export const presentResource = z.object({ possibleOwners, ...policyShape });

/** Drive letters that no node uses for its own drives. */
export const letter = z.enum(LETTERS);

export const quorumBody = z.strictObject({
  model: quorumModel,
  lun: lunId
    .nullable()
    .default(null)
    .meta({
      title: 'Witness disk',
      description: 'A small LUN that is not in use',
      'x-when': { model: ['NDM', 'DO'] },
    }),
  share: witnessShare
    .nullable()
    .default(null)
    .meta({
      title: 'File share witness',
      description: String.raw`Path of the file share, such as \\FS1\Witness`,
      'x-when': { model: ['NFSM'] },
    }),
  ...voteSettings,
});

export const planBody = z.strictObject({
  plan: z.enum(POWER_PLANS).meta({
    title: 'Power plan',
    description: 'The Balanced plan parks idle processors',
    'x-words': POWER_PLAN_NAMES,
  }),
});

const memoryShape = {
  ramMB: amount(MEMORY_LIMITS.ramMB).meta({
    title: 'Memory',
    description:
      'Memory of the virtual machine; with Dynamic Memory, this is the startup RAM and the minimum',
  }),
  dynamicMemory: z
    .strictObject({
      maximumMB: amount(MEMORY_LIMITS.maximumMB).default(USUAL_MEMORY.maximumMB).meta({
        title: 'Maximum RAM',
        description: 'At least as much as the startup RAM',
      }),
      bufferPercent: amount(MEMORY_LIMITS.bufferPercent).default(USUAL_MEMORY.bufferPercent).meta({
        title: 'Memory buffer',
        description: 'Extra memory as a percentage of what the guest needs, as long as the host has enough',
      }),
      weight: amount(MEMORY_LIMITS.weight).default(USUAL_MEMORY.weight).meta({
        title: 'Memory weight',
        description: 'Priority when the host is short of memory, from 0 (low) to 10000 (high)',
      }),
    })
    .nullable()
    .meta({
      title: 'Dynamic Memory',
      description:
        'The host adds memory when the guest needs it (only in clusters with 2008 R2 or later); null: static',
    }),
};

/** A setting that is left out does not change. */
export const memoryBody = z.strictObject(memoryShape).partial();
export const presentMemory = z.object(memoryShape);

export const letterBody = z.strictObject({
  letter: letter.nullable().default(null).meta({
    title: 'Drive letter',
    description: 'A letter that is free on every node; null: none (the volume is reached by its GUID path)',
  }),
});
