/** The band on top of the Overview: how long people wait, and why. */
import type { Film } from '../../simulation/domain/film/film.ts';
import { useDatacenter } from '../store/hooks.tsx';
import { useDerived } from '../store/selectors/rows.ts';
import { Icon, type IconName } from '../ui/controls/icons.tsx';
import { useScrollStop } from '../ui/layout/use-scroll-stop.ts';
import { headlineOf, type Headline } from '../view-models/headline/headline.ts';
import { currentOutage } from '../view-models/outages/outage.ts';
import { currentProblems } from '../view-models/problems/problems.ts';
import type { BusinessImpact } from '../../simulation/domain/services/business-impact.ts';
import type { AffectedService } from '../../simulation/domain/services/status.ts';
import { wholeFigures } from '../ui/text/whole-figures.ts';
import './headline-band.css';

const SHAPES: Record<Headline['tone'], IconName> = {
  error: 'error',
  busy: 'busy',
  warning: 'warning',
  good: 'check',
  info: 'info',
  calm: 'check',
};

/** The style sheet shrinks a long sentence a little, so that it keeps to one line. */
const lengthOf = ({ length }: string) => ({ '--length': length }) as React.CSSProperties;

export const useHeadline = (
  affectedServices?: readonly AffectedService[],
  impact?: BusinessImpact | null,
  film?: Film | null,
): Headline =>
  headlineOf(
    useDatacenter((state) => state),
    useDerived(currentOutage),
    useDerived(currentProblems),
    affectedServices,
    impact,
    film,
  );

type BandProps = {
  headline: Pick<Headline, 'tone' | 'sentence' | 'detail'>;
  /** Content at the right end of the band. */
  children?: React.ReactNode;
};

export function Band({ headline: { tone, sentence, detail }, children }: BandProps) {
  const text = useScrollStop<HTMLDivElement>();
  return (
    <section className={`headline headline-${tone}`} aria-label="What is happening">
      <Icon name={SHAPES[tone]} size={20} className="headline-shape" />
      <div ref={text} className="headline-text">
        <h3 tabIndex={-1} style={lengthOf(sentence)}>
          {wholeFigures(sentence)}
        </h3>
        <p style={lengthOf(detail)}>{wholeFigures(detail)}</p>
      </div>
      {children}
    </section>
  );
}

/** `answers` are those of `useHeadlineAnswers`. */
export function HeadlineBand({ answers }: { answers: Readonly<Parameters<typeof useHeadline>> }) {
  return <Band headline={useHeadline(...answers)} />;
}
