import { startTransition, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { allowMswImport } from '../mocks/blocked-storage.ts';
import { App } from './app/app.tsx';
import { boot } from './app/startup/boot.ts';
import { parseRoute } from './console/routing/routing.ts';
import { reloadAfterFailedChunk } from './app/startup/failed-chunk.ts';
import { replaceStill } from './app/startup/still.ts';
import { loadView } from './app/routing/view.tsx';
import { holdParts } from './console/ui/loading/lazy.tsx';
import { watchTranslation } from './console/ui/text/translation.ts';
import { startTheme } from './console/ui/theme.ts';
import './console/ui/base.css';
import './app/startup/still.css';

allowMswImport();

const root = document.getElementById('root')!;
const firstPicture = replaceStill(root);
holdParts(firstPicture);
watchTranslation();
startTheme();
const lab = boot(firstPicture);
reloadAfterFailedChunk(lab);
void loadView(parseRoute(location.hash.slice(1)).view);

// A transition is rendered in slices, which keeps the page responsive.
startTransition(() =>
  createRoot(root).render(
    <StrictMode>
      <App lab={lab} />
    </StrictMode>,
  ),
);
