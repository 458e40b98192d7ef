/** Loads the ratings of hosts, and keeps them up to date while they are shown. */
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ClusterId, HostId } from '../domain/ids.ts';
import type { MemoryReserve } from '../domain/clusters/reserve.ts';
import type { Slots } from '../domain/clusters/slots.ts';
import type { Goal, RatingRequest, Ratings } from '../domain/load/placement.ts';
import { call } from './call.ts';
import { useClient, type Client } from './client.tsx';
import type { ApiProblem } from './problem.ts';

/** Load changes with the time, so there is no event to wait for. */
const AGAIN_MS = 2_000;

const load = (
  { transporter, view }: Client,
  request: RatingRequest,
  signal: AbortSignal,
): Promise<Ratings> => {
  if ('vms' in request)
    return call(transporter, 'ratings', { query: { ...request, vms: request.vms.join(',') }, view, signal });
  const { highlyAvailable, dynamicMemory = false, ramMB, vcpus, diskMB } = request.planned;
  const flags = { highlyAvailable: String(highlyAvailable), dynamicMemory: String(dynamicMemory) };
  const query = { ramMB, vcpus, diskMB, ...flags, goal: request.goal };
  return call(transporter, 'plannedRatings', { query, view, signal });
};

/**
 * `ratings` is undefined until the first answer to this request is there. `setGoal` rates by another goal, without
 * changing the settings of the datacenter. A change of `fresh` loads them again at once.
 */
export const useRatings = (request: RatingRequest | null, fresh: string | number = '') => {
  const client = useClient();
  const [goal, setGoal] = useState<Goal | undefined>(undefined);
  const subject = `${client.scope} ${JSON.stringify(request)}`;
  const { data, error } = useQuery<Ratings, ApiProblem>({
    queryKey: [client.scope, 'ratings', subject, goal, fresh],
    // A dialog proposes the best host of its first answer, which must not be one from an earlier dialog.
    gcTime: 0,
    queryFn: ({ signal }) => load(client, { goal, ...request! }, signal),
    placeholderData: (previous, query) => (query?.queryKey[2] === subject ? previous : undefined),
    enabled: request !== null,
    refetchInterval: AGAIN_MS,
  });
  return { ratings: data, error, subject, goal: goal ?? data?.settings.goal, setGoal };
};

/** The slots of a cluster; undefined until they are known. Loaded again when `fresh` changes. */
export const useSlots = (cluster: ClusterId, fresh: string): Slots | undefined => {
  const { transporter, view, scope } = useClient();
  return useQuery({
    queryKey: [scope, 'slots', cluster, fresh],
    queryFn: ({ signal }) => call(transporter, 'clusterSlots', { params: { cluster }, view, signal }),
    placeholderData: (previous, query) =>
      query?.queryKey[0] === scope && query.queryKey[2] === cluster ? previous : undefined,
  }).data;
};

/** The memory reserve of a cluster, as it is or with a host paused. Loaded again when `fresh` changes. */
export const useMemoryReserve = (
  cluster: ClusterId,
  fresh: string,
  paused?: HostId,
): MemoryReserve | undefined => {
  const { transporter, view, scope } = useClient();
  return useQuery({
    queryKey: [scope, 'memoryReserve', cluster, paused, fresh],
    queryFn: ({ signal }) =>
      call(transporter, 'memoryReserve', { params: { cluster }, query: { paused }, view, signal }),
    placeholderData: (previous, query) =>
      query?.queryKey[0] === scope && query.queryKey[2] === cluster ? previous : undefined,
  }).data;
};
