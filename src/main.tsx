import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app/app.tsx';
import { boot } from './app/boot.ts';
import { readPlace } from './app/routing.ts';
import { shortcutOf } from './app/shortcuts.ts';
import { loadView } from './app/view.tsx';
import { startTheme } from './ui/theme.ts';
import { startWaitingInput } from './ui/waiting-input.ts';
import './ui/base.css';

startTheme();
startWaitingInput(shortcutOf);
const lab = boot();
loadView(readPlace(location.hash.slice(1)).view);

createRoot(document.getElementById('root')!).render(
  <StrictMode>
    <App lab={lab} />
  </StrictMode>,
);
