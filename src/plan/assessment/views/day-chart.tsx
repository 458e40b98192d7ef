/** A bar chart of the servers' load in each hour of their busiest day. */
import { useState } from 'react';
import type { Assessment } from '../model/assessment.ts';
import type { LoadQuantity } from '../model/day.ts';
import { hourOfDayText, dayLoadText, QUANTITIES } from '../model/text.ts';
import { AssessmentChoice, type ChoiceOption } from './choice.tsx';

const OPTIONS = Object.entries(QUANTITIES).map(
  ([key, { title }]) => [key, title] as ChoiceOption<LoadQuantity>,
);
const percent = (share: number): string => `${(100 * share).toFixed(2)}%`;

export function DayChart({ load }: Pick<Assessment, 'load'>) {
  const [quantity, setQuantity] = useState<LoadQuantity>('processors');
  const { hours, others, busiest } = load[quantity];
  const { amount } = QUANTITIES[quantity];
  const highest = Math.max(...hours.map((own, hour) => own + others[hour]));
  const scale = 1 / (highest || 1);
  const figures = hours.map((own, hour) => `${hourOfDayText(hour)}: ${amount(own)}`);
  return (
    <section className="assessment-chart" aria-label="Load over a day">
      <header>
        <h4>Load over a day</h4>
        <AssessmentChoice inTable label="Load of" value={quantity} options={OPTIONS} onChange={setQuantity} />
      </header>
      <p className="assessment-scale">
        <span>{amount(highest)}</span>
        <span data-part="candidates">Candidates</span>
        <span data-part="others">Stay physical</span>
      </p>
      <svg role="img" aria-label={`Candidates: ${figures.join(', ')}`}>
        {hours.map((own, hour) => {
          const bar = (from: number, size: number) => ({
            x: percent((hour + 0.1) / 24),
            width: percent(0.8 / 24),
            y: percent(1 - (from + size) * scale),
            height: percent(size * scale),
          });
          return (
            <g key={hourOfDayText(hour)} data-busiest={hour === busiest.hour || undefined}>
              <title>{`${figures[hour]} for the candidates, ${amount(others[hour])} for the others`}</title>
              <rect data-part="others" {...bar(own, others[hour])} />
              <rect data-part="candidates" {...bar(0, own)} />
            </g>
          );
        })}
      </svg>
      <p className="assessment-scale" aria-hidden="true">
        {[0, 6, 12, 18, 24].map((hour) => (
          <span key={hour}>{hourOfDayText(hour)}</span>
        ))}
      </p>
      {busiest.amount > 0 && <p>{dayLoadText(quantity, load[quantity])}</p>}
    </section>
  );
}
