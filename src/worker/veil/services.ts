/** A learner sees the states of services and what users notice, but not the first cause. */
import type { Told } from '../../domain/services/status.ts';
import type { Answer } from '../../protocol/queries.ts';

const veiled = <T extends Told>(told: T): T => ({ ...told, cause: '', member: null });

export const SERVICE_ANSWERS = {
  services: (all: Answer<'services'>) => ({
    ...all,
    items: all.items.map((it) => ({ ...it, trouble: it.trouble && veiled(it.trouble), down: [] })),
  }),
  serviceTroubles: (all: Answer<'serviceTroubles'>) => ({ ...all, troubled: all.troubled.map(veiled) }),
  serviceOutages: (all: Answer<'serviceOutages'>) => ({ ...all, items: all.items.map(veiled) }),
};
