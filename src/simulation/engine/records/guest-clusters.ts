/** Factories for the records of guest clusters and their members. */
import type { GuestCluster, GuestMember } from '../../domain/clusters/guest-clusters.ts';
import type { RecordInput } from '../../domain/records/record-input.ts';

type GuestClusterFields = 'id' | 'name' | 'kind' | 'quorumModel' | 'members' | 'lun';

export const newGuestCluster = (
  input: RecordInput<GuestCluster, GuestClusterFields | 'application' | 'lastActive'>,
): GuestCluster => ({
  id: input.id,
  name: input.name,
  kind: input.kind,
  quorumModel: input.quorumModel,
  members: input.members,
  lun: input.lun,
  diskTrouble: input.diskTrouble ?? null,
  application: input.application,
  lastActive: input.lastActive,
  restarts: input.restarts ?? [],
  failoverTimes: input.failoverTimes ?? [],
  logsLost: input.logsLost ?? 0,
  job: input.job ?? null,
  outage: input.outage ?? null,
  pastOutages: input.pastOutages ?? [],
  lastFact: input.lastFact ?? 0,
  timer: input.timer ?? null,
  ...(typeof input.createdAt === 'number' && { createdAt: input.createdAt }),
  // Last, because a running cluster gains this field later, and the order of fields is part of the state hash.
  ...(input.votes && { votes: input.votes }),
});

export const newGuestMember = (input: RecordInput<GuestMember, 'vm' | 'state'>): GuestMember => ({
  vm: input.vm,
  state: input.state,
  silent: input.silent ?? null,
  heardSince: input.heardSince ?? 0,
  removed: input.removed ?? false,
  joinsAt: input.joinsAt ?? null,
  because: input.because ?? 0,
});
