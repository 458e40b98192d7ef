/** A LUN in the picture: owner, state, and the vote if it is the witness disk. */
import { countAmong } from '../../../simulation/domain/clusters/votes.ts';
import type { ArrayId, ClusterId, HostId, LunId } from '../../../simulation/domain/ids.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Resource, ResourceState } from '../../../simulation/domain/records/groups.ts';
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import { shownSpace } from '../../../simulation/domain/storage/low-space.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { lunAccess } from '../../store/selectors/storage/lun-access.ts';
import type { Status } from '../../ui/controls/status-badge.tsx';
import { arrayFailure } from '../../store/selectors/storage/array-health.ts';
import type { PicturePart, PartState } from './part-state.ts';
import { isVolumeOffline } from '../../../simulation/domain/pools/pool.ts';

export type LunRow = PicturePart & {
  id: LunId;
  array: ArrayId;
  /** The vote of the witness disk; null for all other disks, and while its cluster is stopped. */
  vote: 0 | 1 | null;
  tone: Status;
  label: string;
  /** The LUN's problem, or else its state. */
  brief: string;
};

/** The disk resource of each LUN that a cluster manages. */
export const diskResourcesOf = (tables: Tables, cluster: ClusterId | null): Map<LunId, Resource> => {
  const groups = (cluster && tables.clusters.get(cluster)?.groups) ?? [];
  const resources = groups.flatMap((id) => tables.groups.get(id)?.resources ?? []);
  return new Map(
    resources.flatMap((id) => {
      const resource = tables.resources.get(id);
      return resource?.type === 'Physical Disk' && resource.lun ? [[resource.lun, resource] as const] : [];
    }),
  );
};

/** Whether one of these hosts mounts this VMware datastore. */
export const isDatastoreOf = ({ virtualCenter }: Lun, hosts: readonly HostId[], tables: Tables): boolean =>
  hosts.some((id) => tables.hosts.get(id)?.esx?.virtualCenter === virtualCenter);

/** Strips the prefix "LUN-", which is redundant inside the box of an array. */
const diskName = ({ name }: Lun): string => name.replace(/^LUN[-_ ](?=.)/i, '');

const APPEARANCES: Record<ResourceState, { tone: Status; text: string }> = {
  Online: { tone: 'ok', text: 'Online' },
  Offline: { tone: 'idle', text: 'Offline' },
  Failed: { tone: 'error', text: 'Failed' },
  OnlinePending: { tone: 'busy', text: 'Coming online' },
  OfflinePending: { tone: 'busy', text: 'Going offline' },
};

const NO_DISK: Record<Lun['kind'], { tone: Status; text: string }> = {
  plain: { tone: 'ok', text: 'Not clustered' },
  'cluster-file-system': { tone: 'ok', text: 'On all nodes' },
  csv: { tone: 'ok', text: 'Not clustered' },
  smb: { tone: 'ok', text: 'SMB share' },
  vmfs: { tone: 'ok', text: 'On all ESX hosts' },
};

const BLANK = { tone: 'idle', text: 'Not formatted' } as const;
const CONTESTED = { tone: 'busy', text: 'Under arbitration' } as const;

/** Whether the nodes of a cluster are arbitrating for its witness. */
export const isContested = (cluster: Cluster | null | undefined, tables: Tables): boolean => {
  if (!cluster?.component) return Boolean(cluster?.formWait);
  return tables.components.get(cluster.component)?.phase.kind === 'arbitrating';
};

/** In a stopped cluster, the witness counts if the nodes can win it, which only the diagnosis knows. */
const voteOf = (lun: Lun, disk: Resource | undefined, tables: Tables): 0 | 1 | null => {
  const cluster = lun.witness && lun.cluster ? tables.clusters.get(lun.cluster) : undefined;
  if (!cluster?.component) return null;
  return countAmong(cluster, [], disk?.state === 'Online').witnessVotes ? 1 : 0;
};

export const voteText = (vote: LunRow['vote']): string => (vote === null ? '' : `, ${vote || 'no'} vote`);

/** Whether something is wrong with this LUN itself, as opposed to its array or its owner. */
export const hasOwnProblem = (lun: Lun): boolean =>
  lun.lost ||
  lun.broken ||
  lun.stolen ||
  isVolumeOffline(lun) ||
  lun.checkMs > 0 ||
  lun.fillMB > 0 ||
  shownSpace(lun) !== 'enough' ||
  lun.unreachableFrom.length > 0;

const problemOf = (lun: Lun, tables: Tables): string => {
  const { access } = lunAccess(lun, tables);
  if (access !== '') return access;
  const cutOff = lun.unreachableFrom.flatMap((id) => tables.hosts.get(id)?.name ?? []);
  if (cutOff.length > 0) return `Not reachable from ${cutOff.join(', ')}`;
  if (lun.fillMB > 0) return 'Filled with files';
  return lun.checkMs > 0 ? 'Marked dirty' : '';
};

/** Whether no node can use the LUN. */
export const isGone = (lun: Lun, { arrays }: Tables): boolean => {
  const array = arrays.get(lun.array);
  return (
    lun.lost ||
    lun.broken ||
    lun.stolen ||
    isVolumeOffline(lun) ||
    (array !== undefined && arrayFailure(array) !== null)
  );
};

const STATES: Partial<Record<Status, PartState>> = {
  error: 'failed',
  warning: 'atRisk',
  busy: 'moving',
  idle: 'halted',
};

/**
 * Returns the host that owns the LUN's cluster group. The reservation is only a fallback, because a failed disk moves
 * without it.
 */
export const lunOwnerOf = (
  lun: Lun,
  disk: Resource | undefined,
  { groups, nodes }: Tables,
): HostId | null => {
  const node = disk && groups.get(disk.group)?.owner;
  return disk ? ((node && nodes.get(node)?.host) ?? null) : lun.reservedBy;
};

export const pictureLunRowOf = (lun: Lun, disk: Resource | undefined, tables: Tables): LunRow => {
  const vote = voteOf(lun, disk, tables);
  const cluster = lun.witness && lun.cluster ? tables.clusters.get(lun.cluster) : null;
  const look = isContested(cluster, tables)
    ? CONTESTED
    : disk
      ? APPEARANCES[disk.state]
      : lun.blank
        ? BLANK
        : NO_DISK[lun.kind];
  const host = lunOwnerOf(lun, disk, tables);
  const owner = (host && tables.hosts.get(host)?.name) ?? '';
  const used = lun.vms.map((id) => tables.vms.get(id)?.name ?? id).join(', ');
  const trouble = problemOf(lun, tables);
  const label = [
    `${lun.name}, ${look.text}${owner !== '' ? ` on ${owner}` : disk ? ', no owner' : ''}`,
    lun.witness ? `witness disk${voteText(vote)}` : '',
    used === '' ? '' : `used by ${used}`,
    trouble,
  ];
  const tone =
    look.tone === 'error' || isGone(lun, tables) ? 'error' : trouble === '' ? look.tone : 'warning';
  return {
    id: lun.id,
    array: lun.array,
    kind: lun.witness ? 'witness' : 'lun',
    name: diskName(lun),
    state: STATES[tone] ?? 'fine',
    word: trouble === '' ? look.text : `${look.text}. ${trouble}`,
    brief: trouble || look.text,
    isForward: hasOwnProblem(lun),
    vote,
    tone,
    label: label.filter(Boolean).join(', '),
  };
};

/** Returns the row of a single LUN. To draw many, look up their disk resources once with `diskResourcesOf`. */
export const lunPartOf = (lun: Lun, { tables }: { tables: Tables }): LunRow =>
  pictureLunRowOf(lun, diskResourcesOf(tables, lun.cluster).get(lun.id), tables);
