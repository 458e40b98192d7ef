/** The report of a replication, renewed with its record and with the time. */
import { useReplica } from '../../../client/data-protection.ts';
import type { VmId } from '../../../domain/ids.ts';
import { useDatacenter } from '../../../store/hooks.tsx';

/** While the clock runs, the report is renewed this often in real time. */
const RENEW_MS = 2_000;

export const useReport = (vm: VmId) => {
  const fresh = useDatacenter(({ transport, at, veiled, tables }) => {
    const { state, health, because, obstacle, test } = tables.vms.get(vm)?.replica ?? {};
    const instant = transport.mode === 'paused' ? at : Math.floor(Date.now() / RENEW_MS);
    return [instant, state, health, because, obstacle?.why, test?.vm, veiled].join();
  });
  return useReplica(vm, fresh).data;
};
