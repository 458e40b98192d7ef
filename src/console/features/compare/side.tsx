import type { ReactNode } from 'react';
import { useHeadline } from '../../components/headline-band.tsx';
import { availableCountIn } from '../../store/selectors/vms/never-started.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { availableText } from '../../store/selectors/vms/vm-rows.ts';
import { StatusBadge } from '../../ui/controls/status-badge.tsx';
import { useFailoverInView } from './use-failover-in-view.ts';

const SIDE_NAMES = { left: 'Left', right: 'Right' };

type SideProps = { side: keyof typeof SIDE_NAMES; name: string; map: ReactNode };

const vmCount = stableValue(availableCountIn);

/** One side at the shared clock's instant. Screen readers announce its headline and its count when they change. */
export function ComparedSide({ side, name, map }: SideProps) {
  const { sentence, detail, tone } = useHeadline();
  const count = useDerived(vmCount);
  const box = useFailoverInView();
  return (
    <section className={`compare-side compare-${side}`} aria-label={`${SIDE_NAMES[side]}: ${name}`}>
      <div
        className="compare-side-head"
        aria-live="polite"
        aria-atomic="true"
        title={`${sentence} ${detail}`}
      >
        <h4 data-may-cut>{name}</h4>
        <StatusBadge
          status={count.serving < count.vms && tone === 'error' ? 'error' : 'ok'}
          text={availableText(count)}
        />
        <p className="ui-visually-hidden">
          {sentence} {detail}
        </p>
      </div>
      <div ref={box} className="compare-map">
        {map}
      </div>
    </section>
  );
}
