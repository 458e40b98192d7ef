/** All words that the console explains, and all Windows event IDs that it logs. */
import { useState } from 'react';
import { lessonOf } from '../../domain/learn/word-lessons.ts';
import { WORDS, type Word } from '../../domain/words.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { LinkButton } from '../../ui/link-button.tsx';
import { SearchBox } from '../../ui/search-box.tsx';
import { eventsFor, wordsFor } from './glossary.ts';
import './glossary.css';

type Doors = { onLesson: (id: string) => void; onEvents: (id: string) => void };
type GlossaryProps = Doors & { asked?: string; onClose: () => void };

export function GlossaryDialog({ asked = '', onLesson, onEvents, onClose }: GlossaryProps) {
  const [query, setQuery] = useState(asked);
  const [words, events] = [wordsFor(query), eventsFor(query)];
  return (
    <Dialog title="Glossary" open wide onClose={onClose} buttons={<Button onClick={onClose}>Close</Button>}>
      <SearchBox label="Find a word or an event ID" value={query} onChange={setQuery} />
      <div key={query} className="glossary" role="region" aria-label="Entries">
        {words.length + events.length === 0 && (
          <div role="status">
            <EmptyState icon="search" title={`Nothing matches “${query.trim()}”`}>
              Try a shorter word, such as “vote”, or an event ID, such as 1135.
            </EmptyState>
          </div>
        )}
        {words.length > 0 && (
          <dl>
            {words.map((word) => (
              <Entry key={word} word={word} onLesson={onLesson} />
            ))}
          </dl>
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

function Entry({ word, onLesson }: { word: Word } & Pick<Doors, 'onLesson'>) {
  const { title, text, example, today } = WORDS[word];
  const lesson = lessonOf(word);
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
