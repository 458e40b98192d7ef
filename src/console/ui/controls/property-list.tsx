import { Fragment, type ReactNode } from 'react';
import { explained, type ExplainedWord } from '../text/explained.tsx';
import './property-list.css';

/** `word`: the term whose explanation is attached to the name. */
export type Property = { name: string; value: ReactNode; word?: ExplainedWord };

type PropertyListProps = { title?: string; word?: ExplainedWord; properties: readonly Property[] };

export function PropertyList({ title, word: about, properties }: PropertyListProps) {
  return (
    <div className="ui-properties">
      {title !== undefined && <h3>{explained(about, title)}</h3>}
      <dl>
        {properties.map(({ name, value, word }) => (
          <Fragment key={name}>
            <dt>{explained(word, name)}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
    </div>
  );
}

/** Property lists beside each other, as many as fit. */
export function PropertyColumns({ children }: { children: ReactNode }) {
  return <div className="ui-property-columns">{children}</div>;
}
