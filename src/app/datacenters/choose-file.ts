/** What the dialog of the browser offers. */
const KINDS = '.failover-lab,.json,application/json';

/** An iPad calls itself a Mac, but no Mac has a touch screen. */
const isIos = ({ userAgent, maxTouchPoints }: Navigator): boolean =>
  /iPhone|iPad|iPod/.test(userAgent) || (userAgent.includes('Macintosh') && maxTouchPoints > 1);

/** Asks for a file. It has to be called by a click. */
export const chooseFile = (take: (file: File) => void): void => {
  const input = document.createElement('input');
  input.type = 'file';
  // iOS grays out every file with an extension that no installed app has registered, even one that is listed here.
  if (!isIos(navigator)) input.accept = KINDS;
  input.addEventListener('change', () => input.files?.[0] && take(input.files[0]));
  input.click();
};
