/** Texts about guest clusters, for the details of their nodes and for the grid. */
import type { NameOf } from '../../../../simulation/domain/outages/event-text.ts';
import {
  countGuestVotes,
  type ApplicationPhase,
  type GuestCluster,
  type GuestMember,
} from '../../../../simulation/domain/clusters/guest-clusters.ts';
import type { VmId } from '../../../../simulation/domain/ids.ts';
import type { ClockText } from '../../clock.ts';

const isSilent = ({ members }: GuestCluster, vm: VmId): boolean =>
  members.some((member) => member.vm === vm && member.silent !== null);

/** For each phase of the application, the text before its start time and the text before its next event. */
const APPLICATION: Record<Exclude<ApplicationPhase['kind'], 'offline'>, [is: string, next: string]> = {
  online: ['active on {node} since', ''],
  starting: ['startup on {node} began at', 'available at'],
  crashed: ['crashed on {node} at', 'next health check at'],
  failed: ['failed on {node} at', 'next attempt at'],
};

export const applicationText = (cluster: GuestCluster, nameOf: NameOf, clock: ClockText): string => {
  const { application } = cluster;
  if (application.kind === 'offline')
    return `offline since ${clock(application.since)}: no node could run it`;
  const [is, next] = APPLICATION[application.kind];
  const node = nameOf(application.on);
  return [
    `${is.replace('{node}', () => node)} ${clock(application.since)}`,
    'until' in application && application.until !== null ? `${next} ${clock(application.until)}` : '',
    isSilent(cluster, application.on) ? `${node} does not respond` : '',
  ]
    .filter(Boolean)
    .join('; ');
};

export const memberText = ({ state, silent, joinsAt, removed }: GuestMember, clock: ClockText): string => {
  if (silent !== null) return 'No heartbeat; still a member of the guest cluster';
  if (state === 'up') return 'Up';
  if (state === 'waiting') return 'Waiting for enough nodes';
  if (joinsAt !== null) return `Joins at ${clock(joinsAt)}`;
  return removed
    ? 'Down: removed from the guest cluster while its virtual machine was paused or saved'
    : 'Down';
};

/** A witness counts only for a node that holds it. */
export const votesText = (cluster: GuestCluster): string => {
  const up = cluster.members.filter(({ state }) => state === 'up').length;
  const { votes, total, need } = countGuestVotes(cluster);
  return `${up === 0 ? 0 : votes} of ${total}, ${need} needed`;
};
