/** Finds the view that shows the object of a finding. */
import type { AnyId, ClusterId } from '../../domain/ids.ts';
import { placeOf } from '../../ui/layout/place-of.ts';
import type { ViewName } from '../../ui/layout/view-props.ts';

type Place = { view: ViewName; selected: AnyId; tab?: string };

/** Networks are shown in the details of their cluster. Returns null if no view shows the object. */
export const placeInCluster = (id: AnyId, cluster: ClusterId): Place | null => {
  if (id.startsWith('network:')) return { view: 'hosts', selected: cluster, tab: 'networks' };
  const [view, selected] = placeOf(id);
  return selected !== null ? { view, selected: id } : null;
};
