/** The groups of the filters pane in Virtual Machines. */
import { GUESTS, type GuestKey } from '../../../simulation/domain/machines/guests.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { vmRowIn, type VmRow } from '../../store/selectors/vms/vm-rows.ts';
import { yesOrNo, type FilterGroup } from '../../ui/grid/filters.ts';
import { listedStatus, statusText } from '../../view-models/vm-status-appearance.ts';

/** Names that fit into the pane. */
const SHORT_NAMES: Record<GuestKey, string> = {
  'windows-2000': '2000 Server',
  'windows-xp': 'Windows XP',
  'windows-vista': 'Windows Vista',
  'windows-2003-r2': 'Server 2003 R2',
  'windows-2008-full': 'Server 2008',
  'windows-2008-core': 'Server 2008 Core',
  'windows-2008-r2': 'Server 2008 R2',
  'windows-2012-r2': 'Server 2012 R2',
  'windows-2016': 'Server 2016',
  'windows-2019': 'Server 2019',
  'windows-2022': 'Server 2022',
  'windows-2022-core': 'Server 2022 Core',
  'windows-2025': 'Server 2025',
  'windows-10': 'Windows 10',
  'windows-11': 'Windows 11',
  'sles-10': 'SUSE Linux 10',
  'sles-15': 'SUSE Linux 15',
  'rhel-9': 'Red Hat Linux 9',
  'ubuntu-24': 'Ubuntu 24.04',
};

const SHORT_BY_LABEL = new Map(
  Object.entries(SHORT_NAMES).map(([key, name]) => [GUESTS[key as GuestKey].label, name]),
);

const NOT_RUNNING = 'Not running';

/** A machine in a live migration has another status, but is still running. */
const isNotRunning = ({ status, serving }: VmRow): boolean => status !== 'Running' && !serving;

/** The few statuses that the list words more precisely than the row does, such as Booting, by machine. */
const preciseStatuses = stableValue((state) => {
  const texts: Partial<Record<string, string>> = {};
  for (const id of state.tables.vms.keys()) {
    const row = vmRowIn(state, id)!;
    const { text } = listedStatus(row, state);
    if (text !== statusText(row.status)) texts[id] = text;
  }
  return texts;
});

export const useVmFilters = (): FilterGroup<VmRow>[] => {
  const precise = useDerived(preciseStatuses);
  const statusOf = (row: VmRow) => precise[row.id] ?? statusText(row.status);
  return [
    {
      title: 'Status',
      valuesOf: (row) => (isNotRunning(row) ? [statusOf(row), NOT_RUNNING] : [statusOf(row)]),
      always: [NOT_RUNNING],
      normal: 'Running',
    },
    { title: 'Operating system', valuesOf: ({ guest }) => [SHORT_BY_LABEL.get(guest)!] },
    yesOrNo('Highly available', ({ cluster }) => cluster !== null),
  ];
};
