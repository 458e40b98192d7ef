/** What a failure takes, beside what brings the machines back. */
import { formatCount } from '../../../../lib/format/format.ts';
import type { Damage } from '../../model/damage.ts';

/** With more names, the last box counts the rest. */
const MAX_BOXES = { lost: 6, copies: 3 };

const inBoxes = (names: readonly string[], max: number): readonly string[] =>
  names.length > max ? [...names.slice(0, max - 1), `${formatCount(names.length - max + 1)} more`] : names;

export function DamagePicture({ title, lost, ways, survivingCopies, isRuin }: Damage & { isRuin: boolean }) {
  return (
    <div className="plan-paper-damage" role="group" aria-label="What is lost, and what is left">
      <section data-lost data-ruin={isRuin || undefined}>
        <b>{title}</b>
        <ul>
          {inBoxes(lost, MAX_BOXES.lost).map((name, i) => (
            <li key={i}>
              <span>{name}</span>
            </li>
          ))}
        </ul>
      </section>
      <span aria-hidden="true">→</span>
      <section>
        <b>Recovery</b>
        <div>
          <ul>
            {(ways.length > 0 ? ways : ['No machine has to be moved']).map((way) => (
              <li key={way}>{way}</li>
            ))}
          </ul>
          {isRuin && (
            <p>
              {survivingCopies.length === 0 ? 'No copy is left' : 'Copies left'}
              {inBoxes(survivingCopies, MAX_BOXES.copies).map((name, i) => (
                <b key={i}>{name}</b>
              ))}
            </p>
          )}
        </div>
      </section>
    </div>
  );
}
