/** Three changes with their results, as one group of choices. Any other choice takes the last place. */
import { useId, useState } from 'react';
import { changePhrase, CHANGES, type Change } from '../../../simulation/domain/replay/changes.ts';
import type { OfferedChange, Verdict } from '../../../simulation/domain/replay/comparison.ts';

/** `right` is a change or the id of a branch. `verdict` is missing until it has been played, and if it does not apply. */
type Card = { right: Change | string; label: string; verdict: Verdict | undefined };

type OffersProps = {
  offers: readonly OfferedChange[];
  chosen: Card | null;
  onChoose: (right: Card['right']) => void;
};

const keyOf = ({ right }: Card): string =>
  typeof right === 'string' ? right : `${right.kind} ${right.name}`;

export function Offers({ offers, chosen, onChoose }: OffersProps) {
  const name = useId();
  const offered = offers.map(({ change, verdict }): Card => ({
    right: change,
    label: CHANGES[change.kind].label,
    verdict,
  }));
  const isOffered = (card: Card) => offered.some((it) => keyOf(it) === keyOf(card));
  // The other choice keeps its place, so that the user can return to it.
  const [other, keep] = useState<Card | null>(null);
  if (
    chosen &&
    !isOffered(chosen) &&
    (!other || keyOf(other) !== keyOf(chosen) || other.verdict !== chosen.verdict)
  )
    keep(chosen);
  const isLast = chosen !== null && offered.slice(2).some((it) => keyOf(it) === keyOf(chosen));
  const cards = other && !isOffered(other) && !isLast ? [...offered.slice(0, 2), other] : offered;
  return (
    <>
      <b id={name}>Compare with</b>
      <div className="versus-offers" role="radiogroup" aria-labelledby={name}>
        {cards.map((card) => (
          <label
            key={keyOf(card)}
            title={typeof card.right === 'string' ? card.label : changePhrase(card.right)}
          >
            <input
              type="radio"
              name={name}
              checked={chosen !== null && keyOf(card) === keyOf(chosen)}
              onChange={() => onChoose(card.right)}
            />
            <b data-may-cut>{card.label}</b>{' '}
            <small data-outcome={card.verdict?.outcome}>{card.verdict?.brief}</small>
          </label>
        ))}
      </div>
    </>
  );
}
