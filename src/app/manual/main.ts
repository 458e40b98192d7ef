/** The script of every page of the manual. It runs before the page is drawn. `scripts/manual` builds the pages. */
import { manualPageOf } from '../../console/ui/manual-pages.ts';
import { startTheme } from '../../console/ui/theme.ts';
import { showCurrentPage } from './contents.ts';
import { showFoundPlace } from './found-place.ts';
import { startSearch } from './search-box.ts';
import './manual.css';

const folder = new URL('.', (document.currentScript as HTMLScriptElement).src);

// A view links here with its title, so that the console's first view need not load the table of pages.
const page = manualPageOf(new URLSearchParams(location.search).get('view') ?? '');
if (page) location.replace(new URL(page, folder));

let stopTheme = startTheme();
// Applies a theme that was changed in the console's tab.
addEventListener('storage', () => {
  stopTheme();
  stopTheme = startTheme();
});

addEventListener('DOMContentLoaded', () => {
  startSearch(document.querySelector('[role=search]')!, folder);
  showCurrentPage();
});
// Waits for `load`, because the browser has scrolled to the heading only by then.
addEventListener('load', () => showFoundPlace(location.search, document.querySelector('main > :target')));
