/** The head of a station's page: its question, the short answer and a bar chart. */
import { useState, type ReactNode } from 'react';
import type { TopicId } from '../../model/topics.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { ANSWERS, type TopicPicture } from './answers.ts';
import type { Station } from './path.ts';

/** The minimum bar length in percent, so that a nonzero amount stays visible beside a much larger one. */
const SHORTEST_BAR = 0.8;

function BarChart({ caption, tone, format, bars, children }: TopicPicture & { children: ReactNode }) {
  const max = Math.max(...Object.values(bars));
  const lengthOf = (amount: number) => `${amount && Math.max(SHORTEST_BAR, (100 * amount) / max)}%`;
  return (
    <figure className="topic-lengths" data-tone={tone}>
      <figcaption>
        {caption} {children}
      </figcaption>
      {Object.entries(bars).map(([label, amount]) => (
        <p key={label}>
          <span>{label}</span>{' '}
          <svg role="img" aria-label={format(amount)}>
            <rect width={lengthOf(amount)} height="100%" rx="3" />
            <text x={lengthOf(amount)} dx={amount && 10} y="50%">
              {format(amount)}
            </text>
          </svg>
        </p>
      ))}
    </figure>
  );
}

function Answer({ topic }: { topic: TopicId }) {
  const { text, picture, on2008 } = ANSWERS[topic];
  const [shows2008, show2008] = useState(false);
  return (
    <>
      <p className="topic-answer">{text}</p>
      <BarChart {...(shows2008 && on2008 ? on2008 : picture)}>
        {on2008 && (
          <LinkButton onClick={() => show2008(!shows2008)}>Show {shows2008 ? '2025' : '2008'}</LinkButton>
        )}
      </BarChart>
    </>
  );
}

export function TopicPage({ station: { id, title } }: { station: Station }) {
  return (
    <>
      <h3 className="topic-title">{title}</h3>
      {id === 'harder' ? (
        <p className="topic-answer">These drills return to the topics of the path. The hardest come last.</p>
      ) : (
        <Answer topic={id} />
      )}
    </>
  );
}
