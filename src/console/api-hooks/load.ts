/** Fetches the load history of a virtual machine, a host or a LUN. */
import type { HostId, LunId, VmId } from '../../simulation/domain/ids.ts';
import type { LoadHistory, LoadSubject, LoadPeriod } from '../../simulation/domain/load/history.ts';
import { useCurrentAnswer, type SendRequest } from './use-current.ts';

export const fetchLoad = (
  send: SendRequest,
  of: LoadSubject,
  query: { period: LoadPeriod; points?: 'changes'; diskTime?: 'true' },
): Promise<LoadHistory> => {
  if (of.startsWith('vm:')) return send('vmLoad', { query, params: { vm: of as VmId } });
  if (of.startsWith('host:')) return send('hostLoad', { query, params: { host: of as HostId } });
  return send('lunLoad', { query, params: { lun: of as LunId } });
};

/** When the period changes, the previous response stays until the new one arrives, so each history carries its period. */
export const useLoadHistories = (subjects: readonly LoadSubject[], period: LoadPeriod) =>
  useCurrentAnswer({
    key: ['load', subjects, period],
    load: (send) =>
      Promise.all(
        subjects.map(async (of) => ({
          of,
          history: { ...(await fetchLoad(send, of, { period, diskTime: 'true' })), period },
        })),
      ),
    isCostly: true,
    subject: subjects[0],
  });
