/** The fields for where a LUN is presented: to a cluster (with the kind of volume), a single host, or no host. */
import type { ArrayId, ClusterId, HostId } from '../../../simulation/domain/ids.ts';
import type { VolumeKind } from '../../../simulation/domain/records/hardware.ts';
import { can } from '../../../simulation/domain/versions/versions.ts';
import { useAll } from '../../store/hooks.tsx';
import { FormRow } from '../../ui/controls/form-row.tsx';
import type { ProblemAt } from './lun-form.tsx';

export type LunOwnerChoice = { cluster: ClusterId | null; host: HostId | null; kind: VolumeKind };

export const OWNER_FIELDS = ['cluster', 'host', 'kind'];

/** `id` is a cluster or host id; anything else means no host. */
export const ownerChoiceOf = (id: string | null): LunOwnerChoice => ({
  cluster: id?.startsWith('cluster:') ? (id as ClusterId) : null,
  host: id?.startsWith('host:') ? (id as HostId) : null,
  kind: 'plain',
});

const KINDS: Record<VolumeKind, { label: string; hint: string }> = {
  plain: {
    label: 'Disk in Available Storage',
    hint: 'One node at a time mounts it, so it is for one highly available virtual machine, or for the witness.',
  },
  csv: {
    label: 'Cluster Shared Volume',
    hint: 'All nodes mount it, and each virtual machine on it can move by itself.',
  },
  'cluster-file-system': {
    label: 'Cluster file system of a third party',
    hint: 'All nodes mount it with additional software, and each virtual machine on it can move by itself.',
  },
};

type OwnerRowsProps = {
  owner: LunOwnerChoice;
  onChange: (owner: LunOwnerChoice) => void;
  problemAt: ProblemAt;
  array: ArrayId;
};

export function OwnerRows({ owner, onChange, problemAt, array }: OwnerRowsProps) {
  const isBare = useAll('arrays').some(({ id, bare }) => id === array && bare);
  const clusters = useAll('clusters');
  const groups = { Clusters: clusters, 'Single hosts': useAll('hosts') };
  const cluster = clusters.find(({ id }) => id === owner.cluster);
  const hint =
    owner.host === null ? undefined : 'Only this host mounts it, so virtual machines on it cannot fail over.';
  return (
    <>
      <FormRow label="Present to" hint={hint} problem={problemAt('cluster', 'host')}>
        {(control) => (
          <select
            {...control}
            value={owner.cluster ?? owner.host ?? ''}
            onChange={({ target }) => onChange(ownerChoiceOf(target.value))}
          >
            <option value="">{isBare ? 'All connected hosts' : 'No host'}</option>
            {Object.entries(groups).map(([label, all]) => (
              <optgroup key={label} label={label}>
                {all.map(({ id, name }) => (
                  <option key={id} value={id}>
                    {name}
                  </option>
                ))}
              </optgroup>
            ))}
          </select>
        )}
      </FormRow>
      {cluster && (
        <FormRow label="Use as" hint={KINDS[owner.kind].hint} problem={problemAt('kind')}>
          {(control) => (
            <select
              {...control}
              value={owner.kind}
              onChange={({ target }) => onChange({ ...owner, kind: target.value as VolumeKind })}
            >
              {Object.entries(KINDS).map(([kind, { label }]) => {
                const needsR2 = kind === 'csv' && !can(cluster.os, 'sharedVolumes');
                return (
                  <option key={kind} value={kind} disabled={needsR2}>
                    {needsR2 ? `${label} (needs 2008 R2 or later)` : label}
                  </option>
                );
              })}
            </select>
          )}
        </FormRow>
      )}
    </>
  );
}
