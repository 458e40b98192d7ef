import type { ReactNode } from 'react';
import type { MeasuredHost } from '../../../store/selectors/hosts/measured-hosts.ts';
import { Tabs } from '../../../ui/controls/tabs.tsx';
import type { ViewProps } from '../../../ui/layout/view-props.ts';
import { HostOverview } from './host-overview.tsx';
import { HostStorage } from './host-storage.tsx';
import { HostVms } from './host-vms.tsx';
import type { HostSlots } from '../slots.ts';

type HostDetailsProps = Pick<ViewProps, 'tab' | 'onTab' | 'goTo'> & {
  host: MeasuredHost;
  slots: HostSlots;
  summary: ReactNode;
};

/** The tabs with the details of one host. */
export function HostDetails({ host, slots, summary, tab, onTab, goTo }: HostDetailsProps) {
  return (
    <Tabs
      label={`Details of ${host.name}`}
      subject={host.name}
      value={tab}
      onChange={onTab}
      tabs={[
        { id: 'summary', title: 'Summary', content: () => summary },
        { id: 'overview', title: 'Properties', content: () => <HostOverview row={host} /> },
        {
          id: 'vms',
          title: 'Virtual Machines',
          content: () => <HostVms host={host} goTo={goTo} />,
        },
        { id: 'storage', title: 'Storage', content: () => <HostStorage host={host} goTo={goTo} /> },
        { id: 'performance', title: 'Performance', content: () => slots.performance(host.id) },
        { id: 'events', title: 'Events', content: () => slots.events(host.id) },
      ]}
    />
  );
}
