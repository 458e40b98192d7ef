/** Finds the view that shows the object of a finding. */
import type { AnyId, ClusterId } from '../../../simulation/domain/ids.ts';
import { routeOf } from '../../ui/layout/route-of.ts';
import type { ViewName } from '../../ui/layout/views.ts';

type FindingRoute = { view: ViewName; selected: AnyId; tab?: string };

/** Networks are shown in the details of their cluster. Returns null if no view shows the object. */
export const routeInCluster = (id: AnyId, cluster: ClusterId): FindingRoute | null => {
  if (id.startsWith('network:')) return { view: 'hosts', selected: cluster, tab: 'networks' };
  const [view, selected] = routeOf(id);
  return selected !== null ? { view, selected: id } : null;
};
