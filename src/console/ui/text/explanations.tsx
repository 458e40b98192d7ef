import { Tooltip } from '@base-ui/react/tooltip';
import { useEffect, useState } from 'react';
import { watchWords, type ExplanationRequest } from './explained-words.ts';
import { popupLayer } from '../layout/popup-layer.ts';
import './explanations.css';

type Explanation = { title: string; text: string; example: string; today?: string };

/** Shows the explanation of the requested word beside it. One instance serves the whole window. */
export function Explanations({ words }: { words: Readonly<Record<string, Explanation>> }) {
  const [asked, setAsked] = useState<ExplanationRequest | null>(null);
  useEffect(() => watchWords(setAsked), []);
  const found = asked && words[asked.word];
  const action = asked?.element.closest('.ui-action');
  return (
    <>
      {/*
       * The live region is separate from the popup, because screen readers announce only changes inside an existing
       * element.
       */}
      <p className="ui-visually-hidden" role="status" aria-live="polite">
        {found && asked.onPurpose && sayable(found)}
      </p>
      <Tooltip.Root open={Boolean(found)}>
        {found && (
          // In a dialog, render inside it, since everything outside is inaccessible.
          <Tooltip.Portal container={asked.element.closest<HTMLElement>('[role=dialog]') ?? popupLayer()}>
            <Tooltip.Positioner
              className="ui-explanation-place"
              // Beside an action, so that those below it can still be read.
              anchor={action ?? asked.element}
              side={action ? 'left' : 'bottom'}
              align="start"
              sideOffset={6}
              collisionPadding={8}
            >
              <Tooltip.Popup className="ui-explanation" role="tooltip">
                <strong>{found.title}</strong>
                <p>{found.text}</p>
                <p className="ui-explanation-more">
                  <em>Example:</em> {found.example}
                </p>
                {found.today && <p className="ui-explanation-more">{found.today}</p>}
              </Tooltip.Popup>
            </Tooltip.Positioner>
          </Tooltip.Portal>
        )}
      </Tooltip.Root>
    </>
  );
}

const sayable = ({ title, text, example, today = '' }: Explanation): string =>
  `${title}: ${text} Example: ${example} ${today}`;
