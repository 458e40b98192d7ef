import type { Vm } from '../domain/records/virtual-machines.ts';
import type { SimMs } from '../domain/units.ts';
import { flowDone } from '../domain/machines/vm-status.ts';
import type { Tables } from '../store/datacenter-store.ts';

/** Until the transfer of a move with the files ends, at its present rate; null before and after it, and while it waits. */
export const transferLeftMs = ({ move }: Vm, { flows }: Tables, now: SimMs): number | null => {
  const flow = move?.flow ? flows.get(move.flow) : undefined;
  return flow && flow.rate > 0 ? (flow.total - flowDone(flow, now)) / flow.rate : null;
};
