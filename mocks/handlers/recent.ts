/** Handles the queries of strips, charts and the timeline of outages. */
import type { Handlers } from '../http/handling.ts';
import { unknownObject } from './answers.ts';

export const recent = {
  chronicle: async ({ ask }) => ({ body: await ask('chronicle', {}) }),
  recentDowntime: async ({ ask, query: { of, least = 1, period } }) => ({
    body: { items: await ask('recentDowntime', { of, least, period }) },
  }),
  recentFailures: async ({ ask, query: { of } }) => {
    const found = await ask('recentFailures', { of });
    if (found) return { body: found };
    const kind = of!.split(':')[0] as 'host' | 'vm' | 'lun';
    return unknownObject(kind, of!, 'of');
  },
} satisfies Partial<Handlers>;
