/** The Dynamic Memory of a virtual machine, in the terms of Hyper-V Manager. */
import type { MemoryState, MemoryStatus } from '../../../../simulation/domain/machines/dynamic-memory.ts';
import { GUESTS } from '../../../../simulation/domain/machines/guests.ts';
import { guaranteedMB } from '../../../../simulation/domain/hosts/memory.ts';
import type { Lun } from '../../../../simulation/domain/records/hardware.ts';
import type { Vm } from '../../../../simulation/domain/records/virtual-machines.ts';
import { vmHost } from '../../../../simulation/domain/machines/vm-status.ts';
import { useEntity } from '../../../store/hooks.tsx';
import { useHostMemory } from '../../../store/selectors/hosts/use-memory.ts';
import { formatMB } from '../../../../lib/format/format.ts';
import { PropertyList } from '../../../ui/controls/property-list.tsx';
import { StatusBadge } from '../../../ui/controls/status-badge.tsx';

const MEANS: Record<MemoryStatus, string> = {
  OK: 'The guest has the memory that it needs, including its buffer',
  Low: 'The guest has the memory that it needs, but not its full buffer',
  Warning: 'The guest needs more memory than it has and is paging to disk',
};

const SHAPES = { OK: 'ok', Low: 'info', Warning: 'warning' } as const;

/** Explains why the memory demand is unknown. */
const unknownDemandText = ({ phase, guest, integrationServices }: Vm): string => {
  if (!GUESTS[guest].dynamicMemory)
    return `Unknown: ${GUESTS[guest].label} does not support Dynamic Memory and keeps its startup RAM`;
  if (!integrationServices) return 'Unknown: without integration components, the guest keeps its startup RAM';
  return phase.kind === 'running' ? 'Unknown until the guest responds' : 'Unknown: the guest is not running';
};

const now = (vm: Vm, state: MemoryState | undefined) =>
  state === undefined
    ? [{ name: 'Assigned Memory', value: 'None: the virtual machine is not running' }]
    : [
        { name: 'Assigned Memory', value: formatMB(state.assignedMB) },
        {
          name: 'Memory Demand',
          value: state.demandMB === null ? unknownDemandText(vm) : formatMB(state.demandMB),
        },
        ...(state.status === null
          ? []
          : [
              {
                name: 'Memory Status',
                value: (
                  <>
                    <StatusBadge status={SHAPES[state.status]} text={state.status} />
                    <br />
                    <span className="ui-muted">{MEANS[state.status]}</span>
                  </>
                ),
              },
            ]),
      ];

/** The row for the file that limits a machine's memory. A virtual machine that is off has none. */
const file = (vm: Vm, lun: Lun | undefined) => {
  if (!lun || vm.phase.kind === 'off') return [];
  const size = `${formatMB(vm.memoryFileMB ?? guaranteedMB(vm))} on ${lun.name}`;
  const value = lun.memoryWaits.includes(vm.id) ? (
    <>
      <StatusBadge status="warning" text={size} />
      <br />
      <span className="ui-muted">
        Memory cannot grow beyond this file, and the LUN is full. Free up space on {lun.name}.
      </span>
    </>
  ) : (
    size
  );
  return [{ name: 'Memory file', value }];
};

export function VmMemory({ vm }: { vm: Vm }) {
  const lun = useEntity('luns', vm.luns[0]);
  const state = useHostMemory(vmHost(vm.phase))[vm.id];
  if (vm.dynamicMemory === null) return null;
  const { maximumMB, bufferPercent, weight } = vm.dynamicMemory;
  return (
    <PropertyList
      title="Dynamic Memory"
      properties={[
        ...now(vm, state),
        ...file(vm, lun),
        { name: 'Startup RAM', value: `${formatMB(vm.ramMB)}, which is also the minimum` },
        { name: 'Maximum RAM', value: formatMB(maximumMB) },
        { name: 'Memory buffer', value: `${bufferPercent} %` },
        { name: 'Memory weight', value: `${weight} of 10000` },
      ]}
    />
  );
}
