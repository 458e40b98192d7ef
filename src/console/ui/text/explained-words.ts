/** Tracks which term the user wants explained, by hover, click, keyboard focus or F1. */

export type ExplanationRequest = {
  element: HTMLElement;
  word: string;
  /** True unless opened by hover. The explanation then stays open until another action, and screen readers announce it. */
  onPurpose: boolean;
};

/** The hover delay: long enough that the pointer can cross a word without opening anything. */
const REST_MS = 500;
/** The closing delay: long enough to move the pointer from the word to its explanation. */
const LEAVE_MS = 250;

const WORD = '[data-word]';

const closestWord = (target: EventTarget | null): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>(WORD) : null;

const isIn = (target: EventTarget | null, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;

/**
 * Returns the word that F1 explains: the focused word, else the word in the focused button, label or grid header, else
 * the first word of the enclosing dialog, which is in its title.
 */
const wordInFocus = (): HTMLElement | null => {
  const { activeElement: focused } = document;
  const heading = document.getElementById(focused?.getAttribute('aria-activedescendant') ?? '');
  const containers = [focused?.closest('button, label'), heading, focused?.closest('[role=dialog]')];
  return (
    closestWord(focused) ??
    containers.map((box) => box?.querySelector<HTMLElement>(WORD)).find(Boolean) ??
    null
  );
};

/**
 * Calls `show` with each request for an explanation, and with null to close it. Returns a function that stops
 * listening.
 */
export const watchWords = (show: (asked: ExplanationRequest | null) => void): (() => void) => {
  let asked: ExplanationRequest | null = null;
  let timer = 0;
  const ended = new AbortController();

  const turnTo = (element: HTMLElement | null, onPurpose: boolean) => {
    clearTimeout(timer);
    if (element === null && asked === null) return;
    asked = element && { element, word: element.dataset.word!, onPurpose };
    show(asked);
  };
  // Listen in the capture phase, before a dialog closes on Escape or the window opens its help on F1.
  const on = <E extends keyof WindowEventMap>(event: E, react: (event: WindowEventMap[E]) => void) =>
    window.addEventListener(event, react, { capture: true, signal: ended.signal });

  on('pointerover', ({ target, pointerType }) => {
    if (pointerType === 'touch') return;
    clearTimeout(timer);
    const element = closestWord(target);
    if (isIn(target, '.ui-explanation') || (element !== null && element === asked?.element)) return;
    if (element !== null) timer = window.setTimeout(() => turnTo(element, false), REST_MS);
    else if (asked?.onPurpose === false) timer = window.setTimeout(() => turnTo(null, false), LEAVE_MS);
  });
  on('pointerdown', ({ target }) => {
    if (!isIn(target, '.ui-explanation') && closestWord(target) !== asked?.element) turnTo(null, false);
    else clearTimeout(timer);
  });
  on('click', ({ target }) => {
    if (isIn(target, '.ui-explained')) turnTo(closestWord(target), true);
    else if (!isIn(target, '.ui-explanation')) turnTo(null, false);
  });
  on('focusin', ({ target }) => {
    const isAsked = isIn(target, '.ui-explained') && (target as Element).matches(':focus-visible');
    if (isAsked) turnTo(closestWord(target), true);
    else if (asked?.onPurpose && target !== asked.element) turnTo(null, false);
  });
  on('keydown', (event) => {
    const word = event.key === 'F1' ? wordInFocus() : null;
    if (word === null && (event.key !== 'Escape' || asked === null)) return;
    event.preventDefault();
    event.stopPropagation();
    turnTo(word, true);
  });
  return () => {
    clearTimeout(timer);
    ended.abort();
  };
};
