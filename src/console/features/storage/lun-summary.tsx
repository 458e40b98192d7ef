/** The Summary of a LUN: the paths to it, or its copies in a pool, and its charts. */
import { useMemo } from 'react';
import { axisAt } from '../../../simulation/domain/outages/recent.ts';
import { pathsTo } from '../../view-models/dashboard/paths.ts';
import type { WiredItem } from '../../view-models/dashboard/wires.ts';
import { isGone } from '../../view-models/picture/luns.ts';
import { doneMoves } from '../../view-models/picture/moves.ts';
import { formatMB } from '../../../lib/format/format.ts';
import { arrayFailure } from '../../store/selectors/storage/array-health.ts';
import { useClockText } from '../../store/clock.ts';
import { useDatacenter, useEntity } from '../../store/hooks.tsx';
import type { LunRow } from '../../store/selectors/storage/lun-row.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { Bar } from '../../ui/controls/bar.tsx';
import { Icon, type IconName } from '../../ui/controls/icons.tsx';
import { PictureCaption, SummaryFrame } from '../../components/dashboard/summary.tsx';
import { WiredChip, Wiring } from '../../components/dashboard/wiring.tsx';
import { accessText, lunContentText, stateBadge, usedBar } from './lun-columns.tsx';
import { pathsText, useDisk } from './lun-overview.tsx';
import { PoolCopies } from './pool-copies.tsx';
import type { StorageSlots } from './slots.ts';
import './storage-summary.css';

/** Describes the LUN's last change of owner, as long as it is within the time axis. */
const useHandover = (row: LunRow): string => {
  const group = useDisk(row.id)?.group ?? null;
  const clock = useClockText();
  return useDatacenter((state) => {
    const move = doneMoves(group, state).at(-1);
    return move?.done && move.to === row.owner && move.done.at >= axisAt(state.at).from
      ? `moved from ${nameOfIn(state.tables)(move.from)} at ${clock(move.done.at)}`
      : '';
  });
};

const labelOf = ({ name, word }: WiredItem): string => (word ? `${name} (${word})` : name);

const useIsFailed = (row: LunRow): boolean =>
  useDatacenter(({ tables }) => {
    const lun = tables.luns.get(row.id);
    return stateBadge(row).status === 'error' || (lun !== undefined && isGone(lun, tables));
  });

function Disk({ row }: { row: LunRow }) {
  return (
    <div className="storage-disk" data-failed={useIsFailed(row) || undefined}>
      <b data-may-cut>{row.name}</b>
      <Bar {...usedBar(row)} />
      <span>{row.isUnreadable ? stateBadge(row).text : `${formatMB(row.freeMB)} free`}</span>
      <small data-may-cut>{lunContentText(row)}</small>
    </div>
  );
}

function Paths({ row }: { row: LunRow }) {
  const paths = useDerived(useMemo(() => stableValue((state) => pathsTo(row, state)), [row]));
  const array = useEntity('arrays', row.array);
  const handover = useHandover(row);
  if (!paths || !array) return null;
  const { hosts, more, fabrics, controllers, wires } = paths;
  const isFailed = arrayFailure(array) !== null;
  const chips = (things: readonly WiredItem[], icon?: IconName) =>
    things.map((thing) => <WiredChip key={thing.id} thing={thing} icon={icon} />);
  const label = `From ${hosts.map(labelOf).join(', ') || 'no host'}${more > 0 ? ` and ${more} more` : ''}, over ${[...fabrics, ...controllers].map(labelOf).join(', ')}, to ${row.name} on controller ${row.controller}. Used by: ${lunContentText(row)}`;
  return (
    <div className="summary-part">
      <PictureCaption title="Paths" note={[pathsText(row), handover].filter(Boolean).join(' · ')} />
      <div className="summary-part storage-paths" role="img" aria-label={label}>
        <Wiring
          columns={[
            [
              ...chips(hosts, 'host'),
              ...(more > 0
                ? [
                    <span key="more" className="ui-muted">
                      {more} more
                    </span>,
                  ]
                : []),
            ],
            fabrics.length > 0
              ? chips(fabrics)
              : [hosts.length > 0 && <i key="port" className="storage-port" />],
            chips(controllers),
            [<Disk key="lun" row={row} />],
          ]}
          wires={wires}
          casing={{
            from: fabrics.length > 0 ? 2 : 1,
            isFailed,
            title: (
              <>
                <Icon name={isFailed ? 'error' : 'array'} size={14} />
                {array.name}
              </>
            ),
          }}
        />
      </div>
    </div>
  );
}

export function LunSummary({ row, slots }: { row: LunRow; slots: StorageSlots }) {
  const status = useIsFailed(row) ? 'error' : stateBadge(row).status;
  const access = accessText(row);
  return (
    <SummaryFrame
      of={row.id}
      abnormal={[access !== 'OK' && { status: status === 'ok' ? 'warning' : status, text: access }]}
    >
      <div className="summary-across storage-across">
        {row.resiliency ? <PoolCopies array={row.array} volume={row.id} /> : <Paths row={row} />}
        {row.vms.length > 0 && slots.charts(row.id)}
      </div>
    </SummaryFrame>
  );
}
