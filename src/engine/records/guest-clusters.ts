/** New clusters of guests, and their members. */
import type { GuestCluster, GuestMember } from '../../domain/clusters/guest-clusters.ts';
import type { Given } from '../../domain/records/given.ts';

type GuestClusterFields = 'id' | 'name' | 'kind' | 'quorumModel' | 'members' | 'lun';

export const newGuestCluster = (
  given: Given<GuestCluster, GuestClusterFields | 'application' | 'lastActive'>,
): GuestCluster => ({
  id: given.id,
  name: given.name,
  kind: given.kind,
  quorumModel: given.quorumModel,
  members: given.members,
  lun: given.lun,
  diskTrouble: given.diskTrouble ?? null,
  application: given.application,
  lastActive: given.lastActive,
  restarts: given.restarts ?? [],
  failoverTimes: given.failoverTimes ?? [],
  logsLost: given.logsLost ?? 0,
  job: given.job ?? null,
  outage: given.outage ?? null,
  pastOutages: given.pastOutages ?? [],
  lastFact: given.lastFact ?? 0,
  timer: given.timer ?? null,
  ...(typeof given.createdAt === 'number' && { createdAt: given.createdAt }),
});

export const newGuestMember = (given: Given<GuestMember, 'vm' | 'state'>): GuestMember => ({
  vm: given.vm,
  state: given.state,
  silent: given.silent ?? null,
  heardSince: given.heardSince ?? 0,
  removed: given.removed ?? false,
  joinsAt: given.joinsAt ?? null,
  because: given.because ?? 0,
});
