/** Finds weak points for a window. */
import type { FindWeakPoints } from '../../domain/weak-points/analysis.ts';
import { onAllProcessors } from '../../threads/workers.ts';
import { findWeakPointsWith } from './share-out.ts';

export const findWeakPoints: FindWeakPoints = onAllProcessors({
  shareOut: findWeakPointsWith,
  newWorker: () => new Worker(new URL('./weak-points.worker.ts', import.meta.url), { type: 'module' }),
  serving: async () => (await import('./serve.ts')).serveWeakPoints(),
});
