/** Joins the list of hosts with the motion and the dragging of the picture. */
import type { ComponentProps } from 'react';
import { HostsView } from '../../features/hosts/hosts-view.tsx';
import { MovingList } from '../../features/map/moving-list.tsx';

export function Hosts(props: ComponentProps<typeof HostsView>) {
  return <HostsView {...props} Moving={MovingList} />;
}
