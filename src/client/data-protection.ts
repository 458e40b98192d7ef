/** The state of a replication, and what a backup or a restore would mean. Each is loaded again when `fresh` changes. */
import type { ArrayId, HostId, VmId } from '../domain/ids.ts';
import type { ReplicaFailoverChoice } from '../domain/replica/replica.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import { usePacedForecast } from './paced-forecast.ts';
import { useAsked } from './queries.ts';

export const useReplication = (array: ArrayId, fresh: string) =>
  useAsked('replication', { params: { array }, fresh });

export const useBackupOutlook = (vm: VmId, fresh: string) =>
  useAsked('backupOutlook', { params: { vm }, fresh });

export const useReplica = (vm: VmId, fresh: string) => useAsked('replica', { params: { vm }, fresh });

type Basis = { version: string; records: () => readonly unknown[] };

/** Undefined until the answer for this choice is there, and null if the request failed. */
export const useReplicaForecast = (choice: ReplicaFailoverChoice, { version, records }: Basis) => {
  const { transporter, view } = useClient();
  const [vm, ...others] = choice.vms;
  const query = {
    kind: choice.kind,
    point: choice.point,
    turnOff: choice.turnOff,
    with: others.join() || undefined,
  };
  return usePacedForecast({
    key: ['replicaForecast', choice, version],
    records,
    load: (signal) => call(transporter, 'replicaForecast', { params: { vm }, query, view, signal }),
  });
};

/** Like the forecast above. Without a replica server, there is no machine to try. */
export const useReplicaSetup = (
  vms: readonly VmId[],
  to: HostId | undefined,
  { version, records }: Basis,
) => {
  const { transporter, view } = useClient();
  const [vm, ...others] = vms;
  return usePacedForecast({
    key: ['replicaSetup', vms, to, version],
    records,
    load: async (signal) =>
      to
        ? call(transporter, 'replicaSetup', {
            params: { vm },
            query: { to, with: others.join() || undefined },
            view,
            signal,
          })
        : { machines: [] },
  });
};
