/** The page of the one file, up to its loader. */
import { hash } from 'node:crypto';
import { LOADER_TAG } from '../../src/lib/one-file/format.ts';

/** Nothing here allows a request. Only the loader runs, and the scripts that it unpacks. */
const policyFor = (loader: string): string =>
  `default-src 'none'; script-src 'sha256-${hash('sha256', loader, 'base64')}' blob:; worker-src blob:; style-src 'unsafe-inline'; img-src data: blob:; base-uri 'none'; form-action 'none'`;

/** The advice stays hidden for as long as a slow start takes. A preview that runs no scripts shows it at once. */
const STYLES = `
.one-file-message { max-width: 36em; margin: 20vh auto 0; padding: 0 1em; font: 16px/1.5 system-ui, sans-serif; }
.one-file-message h1 { font-size: 1.4em; }
@media (scripting: enabled) { .one-file-late { animation: one-file-late 1ms 10s backwards; } }
@keyframes one-file-late { from { visibility: hidden; } }
`;

export const pageWith = (loader: string, icon: string): string => {
  if (/<\/script|<!--/i.test(loader)) throw new Error('The loader contains text that would end its element.');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policyFor(loader)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Failover Lab</title>
<link rel="icon" type="image/svg+xml" href="data:image/svg+xml,${encodeURIComponent(icon)}">
<style>${STYLES}</style>
</head>
<body>
<div id="root">
<main class="one-file-message app-not-started">
<h1>Opening Failover Lab…</h1>
<p class="one-file-late">If nothing happens, save this file, and open it in a current browser with JavaScript. The preview of a mail program cannot run it. If that does not help, the file is damaged: get a new copy.</p>
</main>
</div>
<section id="popups" aria-label="Menus and tips"></section>
${LOADER_TAG}${loader}</script>
`;
};
