/** Lists the other outages of a virtual machine, so that a later planned one does not hide a failure. */
import { useAnswer } from '../../api-hooks/use-current.ts';
import type { VmId } from '../../../simulation/domain/ids.ts';
import { useClockText } from '../../store/clock.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import type { ViewProps } from '../../ui/layout/view-props.ts';

/** Kept small, because the list is above the causes, which must stay visible. The full list is one click away. */
const MAX_OUTAGES = 3;

type OtherOutagesProps = {
  vm: VmId;
  /** The start of the outage that is explained above. */
  shown: number;
  goTo: ViewProps['goTo'];
};

export function OtherOutages({ vm, shown, goTo }: OtherOutagesProps) {
  const { data } = useAnswer('outages', { query: { vm, limit: MAX_OUTAGES + 1 } });
  const clock = useClockText();
  const others = data?.items.filter((one) => one.from !== shown).slice(0, MAX_OUTAGES) ?? [];
  if (others.length === 0) return null;
  return (
    <section aria-label="Other outages">
      <h3 className="why-title">Other outages</h3>
      <ul className="why-others">
        {others.map(({ id, from, to, ms, planned, cause }) => (
          <li key={id}>
            <LinkButton onClick={() => goTo('virtual-machines', vm, `why-${from}`)}>{clock(from)}</LinkButton>
            <span>{to === null ? 'Ongoing' : formatDuration(ms)}</span>
            <span>{planned ? 'Planned' : 'Unplanned'}</span>
            <span>{cause}</span>
          </li>
        ))}
      </ul>
      <LinkButton onClick={() => goTo('outages', null, null, vm)}>All outages</LinkButton>
    </section>
  );
}
