/** The columns of the Outages grid. */
import type { VmId } from '../../../simulation/domain/ids.ts';
import type { ListedOutage } from '../../../simulation/domain/records/outages.ts';
import type { ClockText } from '../../store/clock.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { StatusBadge, type Status } from '../../ui/controls/status-badge.tsx';
import { DowntimeCell } from './downtime-cell.tsx';

const MEMORY: Record<ListedOutage['memory'], string> = {
  kept: 'Kept',
  lost: 'Lost',
  shutDown: 'Shut down first',
  unknown: 'Not recorded',
};

const stateOf = ({ to, planned }: ListedOutage): { status: Status; text: string } => {
  if (to === null)
    return { status: planned ? 'busy' : 'error', text: planned ? 'Planned, ongoing' : 'Ongoing' };
  return planned ? { status: 'ok', text: 'Planned' } : { status: 'ok', text: 'Unplanned' };
};

export const outageColumns = (
  clock: ClockText,
  onOpen: (vm: VmId) => void,
  goToTime: (at: ListedOutage['from']) => unknown,
): readonly GridColumn<ListedOutage>[] => [
  {
    id: 'vm',
    title: 'Virtual Machine',
    width: 150,
    narrow: 112,
    value: ({ name }) => name,
    render: ({ vm, name }) => (
      <LinkButton inGrid onClick={() => onOpen(vm)}>
        {name}
      </LinkButton>
    ),
  },
  {
    id: 'from',
    title: 'Began',
    width: 144,
    grow: 0,
    value: ({ from }) => from,
    hint: 'Click a time to see the datacenter as it was then',
    text: ({ from }) => clock(from),
    render: ({ from }) => (
      <LinkButton inGrid onClick={() => goToTime(from)}>
        {clock(from)}
      </LinkButton>
    ),
  },
  {
    id: 'downtime',
    title: 'Downtime',
    width: 90,
    narrow: 90,
    grow: 0,
    numeric: true,
    unsearchable: true,
    value: ({ ms }) => ms,
    text: ({ ms }) => formatDuration(ms),
    render: (outage) => <DowntimeCell outage={outage} />,
  },
  {
    id: 'state',
    title: 'Type',
    width: 142,
    narrow: 142,
    grow: 0,
    hint: 'Planned: caused by an action that an administrator started',
    value: (outage) => stateOf(outage).text,
    render: (outage) => <StatusBadge {...stateOf(outage)} />,
  },
  {
    id: 'memory',
    title: 'Memory',
    width: 104,
    grow: 0,
    hint: 'Whether the guest kept what was in memory',
    value: ({ memory }) => MEMORY[memory],
  },
  {
    id: 'to',
    title: 'Ended',
    width: 144,
    grow: 0,
    optional: 1,
    value: ({ to }) => to,
    text: ({ to }) => (to === null ? '' : clock(to)),
  },
  {
    id: 'cause',
    title: 'Cause',
    width: 200,
    grow: 6,
    value: ({ cause }) => cause,
    render: ({ cause }) => (
      <span className="outages-cause" data-may-cut>
        {cause}
      </span>
    ),
  },
];
