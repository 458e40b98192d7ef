import './stars.css';

const STAR = 'm8 1.8 1.9 4 4.3.6-3.1 3 .8 4.3L8 11.6l-3.9 2.1.8-4.3-3.1-3 4.3-.6z';
const LEFT_HALF = 'M8 1.8v9.8l-3.9 2.1.8-4.3-3.1-3 4.3-.6z';
const SIZE = 16;

/** A rating from 0 to 5 in halves. */
export function Stars({ count }: { count: number }) {
  return (
    <svg className="ui-stars" viewBox="0 0 80 16" role="img" aria-label={`${count} of 5 stars`}>
      {[0, 1, 2, 3, 4].map((i) => (
        <g key={i} transform={`translate(${i * SIZE})`}>
          <path d={STAR} fill="none" />
          {count > i && <path d={count >= i + 1 ? STAR : LEFT_HALF} />}
        </g>
      ))}
    </svg>
  );
}
