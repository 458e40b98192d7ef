import { useId } from 'react';
import { useClockText } from '../../store/clock.ts';
import type { Choice, Clock, Entered, IncidentPeriod, PeriodProblem } from './periods.ts';

type PeriodFieldsProps = {
  incidents: readonly IncidentPeriod[];
  clock: Clock;
  choice: Choice;
  entered: Entered;
  problem: PeriodProblem | null;
  onChange: (choice: Choice) => void;
};

export function PeriodFields({ incidents, clock, choice, entered, problem, onChange }: PeriodFieldsProps) {
  const timeOf = useClockText();
  const problemId = useId();
  const choices = [
    ...incidents.map((period) => ({ period, label: `${timeOf(period.from)} ${period.cause}` })),
    { period: { from: 0, to: clock.now }, label: 'The whole history' },
  ];
  const chosen =
    'entered' in choice
      ? -1
      : choices.findIndex(({ period }) => period === choice || (!('vms' in choice) && !('vms' in period)));
  const field = (name: keyof Entered, label: string) => (
    <label>
      {label}
      <input
        type="datetime-local"
        step={1}
        value={entered[name]}
        aria-invalid={problem?.field === name}
        aria-describedby={problem?.field === name ? problemId : undefined}
        onChange={({ target }) => onChange({ entered: { ...entered, [name]: target.value } })}
      />
    </label>
  );
  return (
    <div className="report-period">
      <label>
        Period
        <select value={chosen} onChange={({ target }) => onChange(choices[Number(target.value)].period)}>
          {choices.map(({ label }, place) => (
            <option key={place} value={place}>
              {label}
            </option>
          ))}
          {chosen === -1 && (
            <option value={-1} disabled>
              Custom
            </option>
          )}
        </select>
      </label>
      {field('from', 'From')}
      {field('to', 'To')}
      {problem && (
        <p id={problemId} role="alert">
          {problem.text}
        </p>
      )}
    </div>
  );
}
