/** The document around a page of the manual. `src/app/manual` has its styles and its script. */
import { addressOf, consoleFrom, FOLDER, INDEX, pathFrom } from './addresses.ts';
import { escaped, type Page } from './page.ts';

type Around = { contents: string; policy: string };

/** The frame's own ids have a capital letter, which no anchor of a heading has. The script blocks, to set the theme first. */
export const framed = ({ source, title, html }: Page, { contents, policy }: Around): string => {
  const to = (address: string) => pathFrom(source, address);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)} | Failover Lab</title>
<link rel="icon" type="image/svg+xml" href="${to('favicon.svg')}">
<script src="${to(`${FOLDER}manual.js`)}"></script>
<link rel="stylesheet" href="${to(`${FOLDER}manual.css`)}">
</head>
<body>
<header class="manual-top">
<a class="manual-home" href="${to(addressOf(INDEX))}"><b>Failover Lab</b> Manual</a>
<a class="manual-to-contents" href="#Contents">Contents</a>
<div class="manual-search" role="search">
<input type="search" aria-label="Search the manual" placeholder="Search the manual" aria-keyshortcuts="Control+K /" autocomplete="off" spellcheck="false">
<div class="manual-found" data-floating><p role="status"></p><ul></ul></div>
</div>
<a href="${consoleFrom(source)}">Open the console</a>
</header>
<main>
${html}</main>
<nav id="Contents" class="manual-contents" aria-label="Contents">
${contents}
</nav>
</body>
</html>
`;
};
