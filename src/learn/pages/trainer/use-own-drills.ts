import { useQuery } from '@tanstack/react-query';
import { POLL_MS } from '../../views/trainer/not-stored.ts';
import { OWN_QUERY } from '../../views/trainer/own-query.ts';
import { savedDrills } from './saved-drills.ts';
import { isUnstored } from './stored-list.ts';

/** Queries the drills that were created or received in this browser. */
export const useOwnDrills = (enabled = true) =>
  useQuery({
    queryKey: ['kept drills'],
    enabled,
    queryFn: savedDrills.list,
    refetchInterval: ({ state }) => state.data?.some(isUnstored) === true && POLL_MS,
    ...OWN_QUERY,
  });
