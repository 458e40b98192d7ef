/** The browser features that the stage uses: a second window, full screen, and a file picker. */
import { useEffect, useState } from 'react';
import { acceptOf } from '../../console/ui/input/file-kinds.ts';

/**
 * Copies the styles rule by rule, which needs no server and is allowed by the Content Security Policy. A shorthand with
 * a variable is lost if the same rule overrides part of it, so the stage's styles avoid that.
 */
const copyStyles = (to: Window): void => {
  const sheet = new (to as typeof window).CSSStyleSheet();
  sheet.replaceSync(
    [...document.styleSheets].flatMap(({ cssRules }) => [...cssRules].map(({ cssText }) => cssText)).join(''),
  );
  to.document.adoptedStyleSheets = [sheet];
};

/**
 * Manages the second window, an empty page into which the console renders. It has no state of its own, so it cannot
 * differ from the console, and closes with it. `open` throws if the browser blocks the window.
 */
export const useSecondWindow = () => {
  const [second, setSecond] = useState<Window | null>(null);
  useEffect(() => {
    if (!second) return;
    const followTheme = () =>
      second.document.documentElement.setAttribute('data-theme', document.documentElement.dataset.theme!);
    const observer = new MutationObserver(followTheme);
    const close = () => second.close();
    followTheme();
    observer.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    second.addEventListener('pagehide', () => setSecond(null));
    addEventListener('pagehide', close);
    return () => {
      observer.disconnect();
      removeEventListener('pagehide', close);
      close();
    };
  }, [second]);
  const open = () => {
    const opened = window.open('', '_blank', 'popup,width=1280,height=720');
    if (!opened)
      throw new Error('The browser blocked the second window. Allow pop-ups for this site and try again.');
    opened.document.title = 'Failover Lab: Stage';
    opened.document.documentElement.lang = 'en';
    copyStyles(opened);
    setSecond(opened);
  };
  return { second, open, close: () => setSecond(null) };
};

type WithKeyboard = Navigator & {
  keyboard?: { lock: (keys: string[]) => Promise<void>; unlock: () => void };
};

/**
 * Delegates the full-screen permission, which only the window that got the key press has. Some browsers pass it on with
 * a message; others deliver the message without it.
 */
const passPermission = (to: Window): Promise<unknown> =>
  new Promise((arrived) => {
    to.addEventListener('message', arrived, { once: true });
    to.postMessage(null, {
      // This window's own origin, which has no name in a local file.
      targetOrigin: '/',
      delegate: 'fullscreen',
    } as WindowPostMessageOptions);
  });

const enterFullScreen = async (screen: Window): Promise<void> => {
  const request = () => screen.document.documentElement.requestFullscreen();
  await (screen === window ? request() : request().catch(() => passPermission(screen).then(request)));
  // The start button of a clicker sends F5 and Esc in turn, so the stage captures Esc where the browser allows that.
  await (screen.navigator as WithKeyboard).keyboard?.lock(['Escape']).catch(() => {});
};

/** Resolves to false if the browser refuses. The stage then still fills its window. */
export const setFullScreen = async (screen: Window, isWanted: boolean): Promise<boolean> => {
  const { document, navigator } = screen;
  if (!isWanted) (navigator as WithKeyboard).keyboard?.unlock();
  if (!document.fullscreenEnabled || isWanted === Boolean(document.fullscreenElement)) return true;
  return (isWanted ? enterFullScreen(screen) : document.exitFullscreen()).then(
    () => true,
    () => false,
  );
};

const PRESS_THERE = 'For full screen, click the second window and press F there.';

/** Full screen for the stage. After a refusal, `hint` tells the presenter what to do until a request succeeds. */
export const useStageFullScreen = (second: Window | null) => {
  const [refusedIn, setRefusedIn] = useState<Window | null>(null);
  const set = (isWanted: boolean) =>
    void setFullScreen(second ?? window, isWanted).then((isDone) => setRefusedIn(isDone ? null : second));
  return { set, hint: second !== null && refusedIn === second ? PRESS_THERE : null };
};

/** Opens a file picker in the focused window, because only the window that was just clicked may open one. */
export const chooseFiles = (screen: Window, take: (files: File[]) => void): void => {
  const input = (screen.document.hasFocus() ? screen : window).document.createElement('input');
  Object.assign(input, { type: 'file', accept: acceptOf('.json,application/json'), multiple: true });
  input.addEventListener('change', () => take([...(input.files ?? [])]));
  input.click();
};
