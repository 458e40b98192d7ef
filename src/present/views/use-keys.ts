/** The keys of the stage. A clicker has four buttons: next, back, black, and one that sends F5 and Esc in turn. */
import { useEffect, useEffectEvent } from 'react';
import { isDialogOpen } from '../../console/ui/layout/is-dialog-open.ts';
import { entryAt, storyQuestionsOf, type StageMenuSection } from './menu.ts';
import type { Talk } from './talk.ts';
import type { PresenterCommands } from './use-commands.ts';
import type { PresentationState } from './use-presentation.ts';

/** Key aliases, because clickers differ in what their buttons send. */
const SAME: Partial<Record<string, string>> = {
  ArrowRight: 'PageDown',
  ArrowDown: 'PageDown',
  ArrowLeft: 'PageUp',
  ArrowUp: 'PageUp',
  '.': 'B',
  F5: 'Escape',
};

/**
 * The keys that also work while the console is in use beside a second window. Letters do not, because the console uses
 * them to find rows.
 */
const IN_CONSOLE = new Set(['PageDown', 'PageUp', '.', 'F5']);

const IN_CARD = /^(Arrow(Up|Down)|Escape|Tab)$/;

/**
 * Whether the event's target is inside `selector`. It avoids `instanceof`, because the second window has its own
 * `Element` class.
 */
const isIn = ({ target }: KeyboardEvent, selector: string): boolean =>
  Boolean((target as Partial<Element>).closest?.(selector));

/** Whether a focused card or slider handles this key itself. */
const isTakenBy = (event: KeyboardEvent): boolean =>
  (isIn(event, '.picture-card') && IN_CARD.test(event.key)) ||
  (isIn(event, '.closing-slider') && event.key.startsWith('Arrow'));

/** In the open datacenter, the first arrow key moves the focus into the picture, which then handles arrow keys itself. */
const enterPicture = (event: KeyboardEvent, screen: Window): void => {
  if (isIn(event, '.stage .map-stage button, .picture-card')) return;
  event.preventDefault();
  screen.document.querySelector<HTMLElement>('.stage .map-stage [tabindex="0"]')?.focus();
};

/** The questions of a story get their numbers only when all its beats are prepared. */
const askLater = (key: string, { talk, attempt }: PresentationState): (() => void) | undefined => {
  if (!talk || talk.isComplete || !/^[1-9]$/.test(key)) return undefined;
  const ask = (whole: Talk) => {
    const whatIf = whole.questions().at(Number(key) - 1);
    if (whatIf) whole.ask(whatIf);
  };
  return () => attempt(() => talk.whenReady(Infinity, ask));
};

const actOf = (
  key: string,
  show: PresentationState,
  commands: PresenterCommands,
  menu: readonly StageMenuSection[],
): (() => void) | undefined => {
  const { cover, cursor, setCursor } = show;
  // Keys that `Preparing` does not hold would act on what is no longer shown.
  if (show.story.isLoading && key !== 'Q') return undefined;
  const step = { PageDown: 1, PageUp: -1 }[key];
  if (cover === 'black' && (step || key === 'Escape')) return commands.black.run;
  if (cover === 'menu' && step) return () => setCursor(entryAt(menu, cursor, step).id);
  if (cover === 'menu' && key === 'B') return entryAt(menu, cursor).run;
  const led = (cover === null && show.lead?.keys) || [];
  const command = [...led, ...Object.values(commands), ...storyQuestionsOf(show)].find(
    (one) => one && one.key === key,
  );
  if (command) return command.run;
  return key === 'PageDown' ? (commands.bringBack || commands.menu).run : askLater(key, show);
};

/** A clicker cannot fill in a form, so it must at least be able to get past it. */
const inDialog = (event: KeyboardEvent, { cover, setCover, lead }: PresentationState): void => {
  const button = ({ PageDown: 'next', PageUp: 'back', F5: 'back' } as const)[event.key];
  if (!button || event.repeat) return;
  if (cover === 'amounts') setCover(null);
  const act = lead?.inDialog[button];
  if (act) event.preventDefault();
  act?.();
};

export const useKeys = (
  show: PresentationState,
  commands: PresenterCommands,
  menu: readonly StageMenuSection[],
): void => {
  const { screen, talk, cover } = show;
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const isOnStage = screen === window || event.currentTarget === screen;
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (event.key === 'F5' && !hasModifier) event.preventDefault();
    if (isDialogOpen() && (event.currentTarget === window || show.lead)) return inDialog(event, show);
    if (
      isIn(event, '.guest textarea, .stage-notes :is(input, textarea)') &&
      !/^(Page(Up|Down)|F5)$/.test(event.key)
    ) {
      if (event.key === 'Escape') screen.document.querySelector<HTMLElement>('.stage-screen')?.focus();
      return;
    }
    // The next button of a clicker would be typed into the note.
    if (isIn(event, '.stage-notes :is(input, textarea)')) (event.target as HTMLElement).blur();
    if (!hasModifier && isTakenBy(event)) return;
    if (!hasModifier && isOnStage && !talk && cover === null && event.key.startsWith('Arrow'))
      return enterPicture(event, screen);
    // The shortcuts of the console, such as Undo, would change a datacenter that is not shown.
    if (talk || show.story.isLoading) event.stopPropagation();
    const isOurs =
      isOnStage ||
      talk ||
      isIn(event, '.stage-desk') ||
      (!isIn(event, 'input, select, textarea, [role=menu]') &&
        (cover === 'menu' || IN_CONSOLE.has(event.key)));
    if (hasModifier || !isOurs || (event.key === ' ' && isIn(event, 'button:not(.stage .map-stage *)')))
      return;
    const key = SAME[event.key] ?? (event.key.length === 1 ? event.key.toUpperCase() : event.key);
    const act = actOf(key, show, commands, menu);
    if (!act) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'F5') show.fullScreen.set(true);
    // Ignores key repeat, so that a held button does not race through the story.
    if (!event.repeat || (cover === 'menu' && key.startsWith('Page'))) act();
  });
  useEffect(() => {
    for (const one of [window, screen]) one.addEventListener('keydown', onKey, true);
    return () => {
      for (const one of [window, screen]) one.removeEventListener('keydown', onKey, true);
    };
  }, [screen]);
};
