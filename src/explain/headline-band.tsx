/** The band on top of Overview and Map: what happened, what the cluster does about it, and how long it takes. */
import { useDatacenter } from '../store/hooks.tsx';
import { useDerived } from '../store/rows.ts';
import { formatDuration } from '../format/format.ts';
import { Button } from '../ui/button.tsx';
import { Icon, type IconName } from '../ui/icons.tsx';
import { isStuck } from './down.ts';
import { headlineOf, type Headline } from './headline.ts';
import { currentOutage } from './outage.ts';
import { elapsedText } from './recovery.ts';
import { troubles } from './troubles.ts';
import './headline-band.css';

const SHAPES: Record<Headline['tone'], IconName> = {
  error: 'error',
  busy: 'busy',
  warning: 'warning',
  good: 'check',
  info: 'info',
  calm: 'check',
};

/** A sentence with more letters shrinks a little before it takes a second line. */
const LONG = 44;

export const useHeadline = (): Headline => {
  const outage = useDerived(currentOutage);
  const problems = useDerived(troubles);
  return headlineOf(
    useDatacenter((state) => state),
    outage,
    problems,
  );
};

type BandProps = {
  headline: Headline;
  /** Of the sentence, which can take the focus. */
  ref?: React.Ref<HTMLHeadingElement>;
  /** At the end of the second line. */
  link?: React.ReactNode;
  /** At the right. */
  children?: React.ReactNode;
};

export function Band({ headline: { tone, sentence, detail }, ref, link, children }: BandProps) {
  return (
    <section className={`headline headline-${tone}`} aria-label="What is happening">
      <Icon name={SHAPES[tone]} size={20} className="headline-shape" />
      <div className="headline-text">
        <h3 ref={ref} tabIndex={-1} className={sentence.length > LONG ? 'headline-long' : undefined}>
          {sentence}
        </h3>
        <p>
          {detail}
          {link && <> {link}</>}
        </p>
      </div>
      {children}
    </section>
  );
}

type HeadlineBandProps = {
  /** Adds the length of the outage at the right. */
  clock?: boolean;
  /** Shows the recovery plan. Its button appears while something does not simply fail over. */
  onPlan?: () => void;
};

export function HeadlineBand({ clock, onPlan }: HeadlineBandProps) {
  const headline = useHeadline();
  const hasPlan = useDatacenter(({ diagnosis }) => isStuck(diagnosis));
  return (
    <Band headline={headline}>
      {clock && <OutageClock />}
      {onPlan && hasPlan && <Button onClick={onPlan}>Recovery plan</Button>}
    </Band>
  );
}

/** Returns how long users have been waiting, or waited in the outage that is still news; null without one. */
export const useOutageTime = (): { text: string; since: number; isOver: boolean } | null => {
  const outage = useDerived(currentOutage);
  const running = useDatacenter(({ at }) => (outage?.overAt === null ? elapsedText(at - outage.since) : ''));
  if (!outage?.hit.length) return null;
  const { since, overAt } = outage;
  return { since, isOver: overAt !== null, text: overAt === null ? running : formatDuration(overAt - since) };
};

function OutageClock() {
  const time = useOutageTime();
  if (time === null || time.isOver) return null;
  return (
    <p className="headline-clock">
      <b>{time.text}</b> outage
    </p>
  );
}
