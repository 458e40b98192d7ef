/** The column with the memory of each host as blocks, all on one scale. */
import { use, useMemo } from 'react';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import { prefixOfPrefixedNames } from '../../view-models/dashboard/blocks.ts';
import { hostBlocks } from '../../view-models/dashboard/host-blocks.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { useClockText } from '../../store/clock.ts';
import type { MeasuredHost } from '../../store/selectors/hosts/measured-hosts.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import type { GridColumn } from '../../ui/grid/grid-types.ts';
import { CrowdedContext } from '../../ui/layout/column.ts';
import { useMedia } from '../../ui/layout/use-media.ts';
import { Blocks } from '../../components/dashboard/blocks.tsx';
import './host/host-summary.css';

/** Up to this many hosts get tall rows. */
export const FEW_HOSTS = 4;

/** The figure needs this share of the scale to be free to fit inside a host's bar. */
const MIN_SHARE_FOR_FIGURE = 0.27;

const scaleOf = stableValue((state) => {
  const hosts = [...state.tables.hosts.values()];
  const scaleMB = Math.max(...hosts.map(({ ramMB }) => ramMB));
  const isFull = (host: Host) =>
    host.ramMB - sumOf(hostBlocks(host, state).blocks, ({ sizeMB }) => sizeMB) <
    MIN_SHARE_FOR_FIGURE * scaleMB;
  return { scaleMB, isFigureBeside: hosts.length > FEW_HOSTS || hosts.some(isFull) };
});

/** The number of names that the shared prefix is taken from. Among thousands, the rest begin like the first ones. */
const SAMPLE = 200;

const prefixOf = stableValue(({ tables }) => {
  const names: string[] = [];
  for (const { name } of tables.vms.values()) if (names.push(name) === SAMPLE) break;
  return prefixOfPrefixedNames(names);
});

function MemoryCell({ id }: { id: HostId }) {
  const shown = useDerived(
    useMemo(
      () =>
        stableValue((state) => {
          const host = state.tables.hosts.get(id);
          return host && hostBlocks(host, state);
        }),
      [id],
    ),
  );
  const { scaleMB, isFigureBeside } = useDerived(scaleOf);
  const prefix = useDerived(prefixOf);
  const isNarrow = useMedia('(max-width: 1279px)');
  const [isCrowded] = use(CrowdedContext);
  const clock = useClockText();
  if (!shown) return null;
  const { isFailed, since, ...drawn } = shown;
  return (
    <span className="host-memory" data-host={id}>
      <Blocks
        {...drawn}
        label="Memory"
        scaleMB={scaleMB}
        prefix={prefix}
        frame={isFailed ? 'failed' : undefined}
        detail={since === null ? '' : `since ${clock(since)}`}
        isFigureBeside={isFigureBeside || isNarrow || isCrowded}
      />
    </span>
  );
}

export const MEMORY_COLUMN: GridColumn<MeasuredHost> = {
  id: 'blocks',
  title: 'Memory',
  width: 260,
  grow: 60,
  picture: true,
  unsearchable: true,
  hint: 'One block for each virtual machine. Drag a block to another host to migrate it. Sorts by free memory.',
  legend: (
    <span className="host-legend ui-if-room" aria-hidden="true">
      <span>
        <i className="block block-reserved" /> Parent partition
      </span>
      <span>
        <i className="block" /> Machine
      </span>
      <span>
        <i className="block block-restarted" /> Restarted here
      </span>
    </span>
  ),
  value: ({ availableMB }) => availableMB,
  render: ({ id }) => <MemoryCell id={id} />,
};
