/** Response schemas of guest clusters. */
import {
  GUEST_CLUSTER_KINDS,
  type ApplicationPhase,
  type GuestCluster,
  type GuestDiskProblem,
  type GuestMember,
} from '../../simulation/domain/clusters/guest-clusters.ts';
import { eventId, guestClusterId, jobId, lunId, simMs, vmId } from './ids.ts';
import { entitySchema, z } from './schema.ts';
import { outageSchema } from './virtual-machine.ts';

const onNode = { on: vmId, since: simMs, because: eventId };
const timed = { ...onNode, until: simMs.nullable(), left: simMs.nullable() };

const application = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('online'), ...onNode }),
  z.object({ kind: z.literal('starting'), ...timed }),
  z.object({ kind: z.literal('crashed'), ...timed }),
  z.object({ kind: z.literal('failed'), ...timed }),
  z.object({ kind: z.literal('offline'), since: simMs, because: eventId }),
]) satisfies z.core.$ZodType<ApplicationPhase>;

const diskProblem = z.object({
  state: z.enum(['held', 'failed']),
  until: simMs.meta({ description: 'Time at which the disk is disconnected or tried again' }),
  because: eventId,
}) satisfies z.core.$ZodType<GuestDiskProblem>;

const member = z.object({
  vm: vmId,
  state: z.enum(['up', 'down', 'waiting']),
  silent: z
    .object({ since: simMs, gone: z.boolean() })
    .nullable()
    .meta({ description: 'The other nodes no longer receive its heartbeats but have not removed it yet' }),
  heardSince: simMs,
  removed: z.boolean().meta({
    description: 'Removed from the guest cluster while it was frozen, and has not detected this yet',
  }),
  joinsAt: simMs.nullable(),
  because: eventId,
}) satisfies z.core.$ZodType<GuestMember>;

export const guestClusterSchema = entitySchema<GuestCluster>()({
  id: guestClusterId,
  name: z.string(),
  kind: z.enum(GUEST_CLUSTER_KINDS),
  quorumModel: z.enum(['NM', 'NDM', 'NFSM']),
  members: z.array(member),
  votes: z
    .object({ voters: z.array(vmId), witnessVotes: z.boolean() })
    .optional()
    .meta({
      description: 'The current votes under dynamic quorum. If absent, every node and the witness have one',
    }),
  lun: lunId.nullable().meta({
    description:
      'Shared disk of the guest cluster: the guests connect to it over iSCSI, and the hosts cannot see it',
  }),
  diskTrouble: diskProblem.nullable(),
  application,
  lastActive: vmId,
  logsLost: z.int().meta({
    description: 'Number of log files lost in failovers, if each node has its own copy of the data',
  }),
  job: jobId.nullable(),
  outage: outageSchema.nullable(),
  pastOutages: z.array(outageSchema),
  lastFact: eventId,
}).meta({ id: 'GuestCluster' });
