/** The queries of load and placement. */
import type { HostReading, HostStatus, VmReading } from '../domain/terms/console-status.ts';
import type { ClusterId, HostId } from '../domain/ids.ts';
import type { HostReserves, PlacementSettings, RatingRequest, Ratings } from '../domain/load/placement.ts';
import type { LoadHistory, LoadSubject, LoadPeriod } from '../domain/load/history.ts';
import type { Refusal } from '../domain/refusals.ts';
import type { MemoryReserve } from '../domain/clusters/reserve.ts';
import type { Slots } from '../domain/clusters/slots.ts';

/** An answer of null means that there is no such object. */
export type PlacementQueries = {
  placementSettings: { args: Record<string, never>; answer: PlacementSettings };
  hostReserves: { args: { host: HostId }; answer: HostReserves | null };
  clusterReserve: { args: { cluster: ClusterId }; answer: { nodes: number } | null };
  clusterSlots: { args: { cluster: ClusterId }; answer: Slots | null };
  memoryReserve: { args: { cluster: ClusterId; paused?: HostId }; answer: MemoryReserve | Refusal };
  loadHistory: {
    args: { of: LoadSubject; period: LoadPeriod; atChanges?: boolean; withDiskTime?: boolean };
    answer: LoadHistory | null;
  };
  vmStatuses: { args: Record<string, never>; answer: VmReading[] };
  /** `evident`: the status that follows from what Windows can see, which a drill shows instead. */
  hostStatuses: { args: Record<string, never>; answer: (HostReading & { evident: HostStatus })[] };
  /** Refused if a virtual machine does not exist. */
  ratings: { args: RatingRequest; answer: Ratings | Refusal };
};
