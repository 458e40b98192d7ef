/** A group of radio buttons that look like cards, each with a small picture. */
import { useId, type ReactNode } from 'react';
import './picture-choice.css';

/** `reason` says why the card cannot be chosen. */
export type PictureCard<T> = { id: T; title: string; picture?: ReactNode; reason?: string | undefined };

type PictureChoiceProps<T> = {
  label: string;
  className: string;
  cards: readonly PictureCard<T>[];
  value: T | undefined;
  onChange: (id: T) => void;
};

export function PictureChoice<T extends string>({
  label,
  className,
  cards,
  value,
  onChange,
}: PictureChoiceProps<T>) {
  const name = useId();
  return (
    <div role="radiogroup" aria-label={label} className={className}>
      {cards.map(({ id, title, picture, reason }) => (
        <label key={id} className="ui-card-choice">
          <input
            type="radio"
            name={name}
            checked={id === value}
            disabled={reason !== undefined}
            onChange={() => onChange(id)}
          />
          {picture}
          <b>{title}</b> {reason !== undefined && <small>{reason}</small>}
        </label>
      ))}
    </div>
  );
}
