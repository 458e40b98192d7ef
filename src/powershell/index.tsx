/** What PowerShell adds to the window. Each piece is loaded when it is first needed. */
import type { Slots } from '../console/routing/slots.ts';
import { lazyComponent } from '../console/ui/loading/lazy.tsx';

export const powerShell: Slots = {
  Drawer: lazyComponent(async () => (await import('./views/drawer.tsx')).Drawer),
  Script: lazyComponent(async () => (await import('./view-script/script-view.tsx')).Script),
};
