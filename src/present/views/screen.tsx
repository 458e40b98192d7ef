/**
 * The stage in its window, or the menu or a black screen instead. The controls in its footer appear when the pointer
 * moves; Menu and Leave are always visible. So are all controls for a learner and for the recipient of a shared story,
 * who have no clicker.
 */
import { useEffect, useRef, useState, type MouseEvent } from 'react';
import { CommandButtons } from './command-buttons.tsx';
import type { StageMenuSection } from './menu.ts';
import { Preparing } from './preparing.tsx';
import { StageMenu } from './stage-menu.tsx';
import { Stage } from './stage.tsx';
import type { PresenterCommands } from './use-commands.ts';
import type { PresentationState } from './use-presentation.ts';

export type ScreenProps = {
  show: PresentationState;
  commands: PresenterCommands;
  menu: readonly StageMenuSection[];
};

const AWAKE_MS = 4_000;
const DIALOG_CLOSED_MS = 50;

const useResting = (screen: Window): boolean => {
  const [isResting, setResting] = useState(false);
  useEffect(() => {
    const rest = () => setResting(true);
    let timer = setTimeout(rest, AWAKE_MS);
    const wake = () => {
      clearTimeout(timer);
      setResting(false);
      timer = setTimeout(rest, AWAKE_MS);
    };
    const listeners = Object.entries({ pointermove: wake, pointerdown: wake, keydown: rest });
    for (const [type, listener] of listeners) screen.addEventListener(type, listener, true);
    return () => {
      clearTimeout(timer);
      for (const [type, listener] of listeners) screen.removeEventListener(type, listener, true);
    };
  }, [screen]);
  return isResting;
};

export function Screen({ show, commands, menu }: ScreenProps) {
  const { cover, screen } = show;
  const { back, pause, next, black, leave } = commands;
  const ref = useRef<HTMLElement>(null);
  const isResting = useResting(screen);
  const isRead =
    Boolean(show.talk && (show.story.opened?.shared || show.library.onEnd)) && show.windows.second === null;
  const keepFocus = (event: MouseEvent) => {
    if ((event.target as Element).matches('textarea, input')) return;
    event.preventDefault();
    // Takes the focus from the note, or the stage's shortcut keys would be typed into it.
    if (screen.document.activeElement?.matches('textarea')) ref.current?.focus();
  };
  useEffect(() => {
    if (cover === null || cover === 'black') ref.current?.focus();
  }, [cover]);
  const hasDialog = Boolean(show.lead?.dialog);
  useEffect(() => {
    if (!hasDialog) return;
    // A dialog that the stage has opened would return the focus to a part of the picture.
    const stage = ref.current;
    return () => void setTimeout(() => stage?.focus(), DIALOG_CLOSED_MS);
  }, [hasDialog]);
  return (
    // A click leaves the focus where it is, so that Space pauses and does not press the same button again.
    <main
      ref={ref}
      className="stage-screen"
      aria-label="Stage"
      tabIndex={-1}
      data-resting={(isResting && !isRead) || undefined}
      data-read={isRead || undefined}
      onMouseDownCapture={keepFocus}
    >
      {/* With a second window, the menu and its prepared questions are for the presenter alone. */}
      {cover === 'menu' && show.windows.second === null ? (
        <StageMenu show={show} menu={menu} />
      ) : cover === 'black' ? (
        <div className="stage">
          <h1 className="ui-visually-hidden">The screen is black</h1>
          <button type="button" className="stage-black" aria-label={black.label} onClick={black.run} />
        </div>
      ) : show.story.isLoading ? (
        <Preparing leave={leave} progress={show.story.progress} />
      ) : (
        <Stage show={show} commands={commands}>
          <div className="stage-controls" role="group" aria-label="Controls">
            <CommandButtons commands={show.lead ? [back] : [back, pause, next]} hasIcons />
          </div>
          <CommandButtons
            commands={[commands.bringBack, { ...commands.menu, short: 'Menu' }, { ...leave, short: 'Leave' }]}
          />
        </Stage>
      )}
    </main>
  );
}
