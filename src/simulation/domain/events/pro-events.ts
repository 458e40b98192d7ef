/** Events about PRO tips. A new tip is not an event, because tips are computed on request. */
import type { SimEventInfo } from '../events.ts';

export const proEvents = {
  //
  tipNotImplemented: {
    area: 'job',
    level: 'error',
    text: 'the PRO tip was not implemented: {reason}',
  },
} as const satisfies Record<string, SimEventInfo>;
