/** Adds the animation and dragging of the Overview's picture to the list of hosts. */
import type { ComponentProps } from 'react';
import { HostsView } from '../../console/features/hosts/hosts-view.tsx';
import { MovingList } from '../../console/features/map/moving-list.tsx';

export function Hosts(props: ComponentProps<typeof HostsView>) {
  return <HostsView {...props} Moving={MovingList} />;
}
