/** The mark of a verdict. Each has its own shape, so that a print in gray still shows it. */
import { Icon } from '../../../../console/ui/controls/icons.tsx';
import type { Verdict } from '../../../../simulation/domain/failures/judge.ts';

const MARKS = {
  met: { icon: 'check', label: 'Within target' },
  missed: { icon: 'warning', label: 'Target missed' },
  noCopy: { icon: 'close', label: 'No copy survives' },
} as const;

export function VerdictMark({ verdict }: { verdict: Verdict }) {
  return (
    verdict !== 'unjudged' &&
    verdict !== 'unknown' && (
      <span className="plan-paper-mark" role="img" aria-label={MARKS[verdict].label}>
        <Icon name={MARKS[verdict].icon} />
      </span>
    )
  );
}

/** Explains the marks among `verdicts`. */
export function VerdictKey({ verdicts }: { verdicts: readonly Verdict[] }) {
  return Object.entries(MARKS).map(
    ([verdict, { icon, label }]) =>
      verdicts.includes(verdict as Verdict) && (
        <span key={verdict}>
          <Icon name={icon} /> {label}
        </span>
      ),
  );
}
