import type { LunRow } from '../../store/selectors/storage/lun-row.ts';
import { Tabs } from '../../ui/controls/tabs.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import { ArrayOverview } from './array-details.tsx';
import { LunOverview } from './lun-overview.tsx';
import { LunSummary } from './lun-summary.tsx';
import { LunVms } from './lun-vms.tsx';
import type { StorageSlots } from './slots.ts';

type LunDetailsProps = Pick<ViewProps, 'tab' | 'onTab' | 'goTo'> & { lun: LunRow; slots: StorageSlots };

/** The tabs with the details of one LUN. */
export function LunDetails({ lun, slots, tab, onTab, goTo }: LunDetailsProps) {
  return (
    <Tabs
      label={`Details of ${lun.name}`}
      subject={lun.name}
      value={tab}
      onChange={onTab}
      tabs={[
        { id: 'summary', title: 'Summary', content: () => <LunSummary row={lun} slots={slots} /> },
        { id: 'overview', title: 'Properties', content: () => <LunOverview row={lun} goTo={goTo} /> },
        { id: 'vms', title: 'Virtual Machines', content: () => <LunVms row={lun} goTo={goTo} /> },
        {
          id: 'array',
          title: lun.resiliency ? 'Storage Pool' : 'Array',
          content: () => <ArrayOverview id={lun.array} title={lun.arrayName} />,
        },
        { id: 'performance', title: 'Performance', content: () => slots.performance(lun.id) },
        { id: 'events', title: 'Events', content: () => slots.events(lun.id) },
      ]}
    />
  );
}
