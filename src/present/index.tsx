/** What Present adds to the window. Each piece is loaded when it is first needed. */
import type { Slots } from '../console/routing/slots.ts';
import { lazyComponent } from '../console/ui/loading/lazy.tsx';

export const present: Slots = {
  Stage: lazyComponent(async () => (await import('./present.tsx')).Present),
  sharedKinds: { story: async () => (await import('./story-arrival.ts')).sharedStory },
};
