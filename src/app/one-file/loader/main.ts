/**
 * The script of the one file. It adapts the platform, so that the built app runs unchanged without a server:
 * see docs/decisions/0012.
 */
import { startTheme } from '../../../console/ui/theme.ts';
import { serveFiles, serveStyles, styleOf } from './files.ts';
import { DamagedFile, unpack } from './packs.ts';
import { isAtPage, redirectLinks, showPage } from './pages.ts';
import { runApp } from './scripts.ts';
import { guardPrivateData } from './storage.ts';

/** What index.html loads: the name of its chunk, and the paths of its style sheets. */
declare const FIRST_FILES: { script: string; styles: string[] };

const NEW_COPY = 'Download it again, or ask its sender for a new copy.';
const DAMAGED = `This file is damaged or incomplete. ${NEW_COPY}`;
const REFUSED = 'This program cannot run the file. Save the file, then open it in a current browser.';

const showFailure = (error: unknown): void => {
  const message = Object.assign(document.createElement('main'), { className: 'one-file-message' });
  message.append(
    Object.assign(document.createElement('h1'), { textContent: 'Failover Lab could not be opened' }),
    Object.assign(document.createElement('p'), {
      textContent: error instanceof DamagedFile ? DAMAGED : REFUSED,
    }),
  );
  for (const old of document.querySelectorAll('body > :not(script)')) old.remove();
  document.body.prepend(message);
};

const startApp = async (): Promise<void> => {
  const [code, ...styles] = await Promise.all([unpack('code'), ...FIRST_FILES.styles.map(styleOf)]);
  document.head.append(...styles);
  serveStyles(FIRST_FILES.styles);
  await guardPrivateData();
  globalThis.adviceWithoutServer = `This file of Failover Lab may be damaged. ${NEW_COPY}`;
  await runApp(code, FIRST_FILES.script);
};

const start = async (): Promise<void> => {
  serveFiles();
  redirectLinks();
  const showsPages = isAtPage();
  addEventListener('hashchange', () => {
    if (isAtPage() !== showsPages) location.reload();
    else if (showsPages) showPage().catch(showFailure);
  });
  if (!showsPages) return startApp();
  startTheme();
  return showPage();
};

// The packs follow this script.
addEventListener('DOMContentLoaded', () => void start().catch(showFailure));
