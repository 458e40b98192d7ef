/** Loads the load of a virtual machine, a host or a LUN over a period. */
import { useQuery } from '@tanstack/react-query';
import type { HostId, LunId, VmId } from '../domain/ids.ts';
import type { LoadHistory, LoadSubject, Period } from '../domain/load/history.ts';
import { call } from './call.ts';
import { useClient } from './client.tsx';
import type { ApiProblem } from './problem.ts';

/** Loaded again when `fresh` changes. Until then the last answer stays, with the period that it is for. */
export const useLoadHistory = (of: LoadSubject, period: Period, fresh: number) => {
  const { transporter, view, scope } = useClient();
  return useQuery<LoadHistory & { period: Period }, ApiProblem>({
    queryKey: [scope, 'load', of, period, fresh],
    queryFn: async ({ signal }) => {
      const options = { query: { period }, view, signal };
      const history = of.startsWith('vm:')
        ? call(transporter, 'vmLoad', { ...options, params: { vm: of as VmId } })
        : of.startsWith('host:')
          ? call(transporter, 'hostLoad', { ...options, params: { host: of as HostId } })
          : call(transporter, 'lunLoad', { ...options, params: { lun: of as LunId } });
      return { ...(await history), period };
    },
    placeholderData: (previous, query) =>
      query?.queryKey[0] === scope && query.queryKey[2] === of ? previous : undefined,
    structuralSharing: false,
  });
};
