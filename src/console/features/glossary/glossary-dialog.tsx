/**
 * The glossary: all terms that the console explains, their vSphere counterparts, and all Windows event IDs that it
 * logs.
 */
import { useState } from 'react';
import { GLOSSARY, type GlossaryTerm } from '../../../simulation/domain/terms/glossary.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/layout/dialog.tsx';
import { EmptyState } from '../../ui/controls/empty-state.tsx';
import { LinkButton } from '../../ui/controls/link-button.tsx';
import { SearchBox } from '../../ui/controls/search-box.tsx';
import { counterpartsFor, eventsFor, wordsFor } from './glossary.ts';
import './glossary.css';

/** The lessons to which the glossary leads: the one that teaches a term, and the id of the one about vSphere. */
type GlossaryLessons = {
  ofTerm: (term: GlossaryTerm) => { id: string; title: string } | undefined;
  vsphere: string;
};

type GlossaryCallbacks = {
  lessons?: GlossaryLessons;
  onLesson: (id: string) => void;
  onEvents: (id: string) => void;
};
export type GlossaryProps = GlossaryCallbacks & { asked?: string; onClose: () => void };

export function GlossaryDialog({ asked = '', lessons, onLesson, onEvents, onClose }: GlossaryProps) {
  const [query, setQuery] = useState(asked);
  const [words, counterparts, events] = [wordsFor(query), counterpartsFor(query), eventsFor(query)];
  return (
    <Dialog title="Glossary" open wide onClose={onClose} buttons={<Button onClick={onClose}>Close</Button>}>
      <SearchBox label="Find a word or an event ID" value={query} onChange={setQuery} />
      <div key={query} className="glossary" role="region" aria-label="Entries">
        {words.length + counterparts.length + events.length === 0 && (
          <div role="status">
            <EmptyState icon="search" title={`Nothing matches “${query.trim()}”`}>
              Try a shorter word, such as “vote”, or an event ID, such as 1135.
            </EmptyState>
          </div>
        )}
        {words.length > 0 && (
          <dl>
            {words.map((word) => (
              <Entry key={word} word={word} lessons={lessons} onLesson={onLesson} />
            ))}
          </dl>
        )}
        {counterparts.length > 0 && (
          <>
            <h3>If you know vSphere</h3>
            <dl>
              {counterparts.map(({ title, text }) => (
                <div key={title}>
                  <dt>{title}</dt>
                  <dd>
                    <p>{text}</p>
                  </dd>
                </div>
              ))}
            </dl>
            {lessons && (
              <LinkButton onClick={() => onLesson(lessons.vsphere)}>Try these in a lesson</LinkButton>
            )}
          </>
        )}
        {events.length > 0 && (
          <>
            <h3>Windows event IDs</h3>
            <dl>
              {events.map(([id, meaning]) => (
                <div key={id}>
                  <dt>Event {id}</dt>
                  <dd>
                    <p>{meaning}</p>
                    <LinkButton onClick={() => onEvents(id)}>Show events with ID {id}</LinkButton>
                  </dd>
                </div>
              ))}
            </dl>
          </>
        )}
      </div>
    </Dialog>
  );
}

function Entry({
  word,
  lessons,
  onLesson,
}: { word: GlossaryTerm } & Pick<GlossaryCallbacks, 'lessons' | 'onLesson'>) {
  const { title, text, example, today } = GLOSSARY[word];
  const lesson = lessons?.ofTerm(word);
  return (
    <div>
      <dt>{title}</dt>
      <dd>
        <p>{text}</p>
        <p className="ui-muted">
          <em>Example:</em> {example} {today}
        </p>
        {lesson && (
          <LinkButton onClick={() => onLesson(lesson.id)}>Start the lesson: {lesson.title}</LinkButton>
        )}
      </dd>
    </div>
  );
}
