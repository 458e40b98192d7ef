import type { ReactNode } from 'react';
import { useHeadline } from '../../explain/headline-band.tsx';
import { useDatacenter } from '../../store/hooks.tsx';
import { allVmsIn } from '../../store/vm-rows.ts';
import { formatCount } from '../../format/format.ts';
import { StatusBadge } from '../../ui/status-badge.tsx';

export const SIDE_NAMES = { left: 'Left', right: 'Right' };

type SideProps = { side: keyof typeof SIDE_NAMES; name: string; map: ReactNode };

/** One side at the instant of the clock. Screen readers hear its sentence and its count when they change. */
export function Side({ side, name, map }: SideProps) {
  const { sentence, detail, tone } = useHeadline();
  const vms = useDatacenter((state) => allVmsIn(state).vms);
  const serving = useDatacenter((state) => allVmsIn(state).serving);
  return (
    <section className="compare-side" aria-label={`${SIDE_NAMES[side]}: ${name}`}>
      <div className="compare-side-head" aria-live="polite" aria-atomic="true">
        <h4 data-may-cut>{name}</h4>
        <StatusBadge
          status={serving < vms && tone === 'error' ? 'error' : 'ok'}
          text={`${formatCount(serving)} of ${formatCount(vms)} available`}
        />
        <p data-may-cut>{sentence}</p>
      </div>
      <p className="ui-muted" data-may-cut>
        {detail}
      </p>
      <div className="compare-map">{map}</div>
    </section>
  );
}
