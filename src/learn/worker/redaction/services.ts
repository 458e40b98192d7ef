/** A learner sees the states of services and what users notice, but not the first cause. */
import type { ProblemDescription } from '../../../simulation/domain/services/status.ts';
import type { UserWait } from '../../../simulation/domain/services/work.ts';
import type { Answer } from '../../../simulation/protocol/queries.ts';

const redact = <T extends ProblemDescription>(described: T): T => ({ ...described, cause: '', member: null });

const withoutForecast = (wait: UserWait | null): UserWait | null => wait && { ...wait, expectedTo: null };

export const SERVICE_ANSWERS = {
  services: (all: Answer<'services'>) => ({
    ...all,
    items: all.items.map((it) => ({ ...it, trouble: it.trouble && redact(it.trouble), down: [] })),
  }),
  serviceTroubles: (all: Answer<'serviceTroubles'>) => ({
    ...all,
    troubled: all.troubled.map((it) => redact(it.slowAt ? { ...it, slowAt: null } : it)),
  }),
  work: ({ wait, services, ...shares }: Answer<'work'>): Answer<'work'> => ({
    ...shares,
    wait: withoutForecast(wait),
    services: services.map((it) => ({
      ...it,
      wait: withoutForecast(it.wait),
      awaited: null,
      lastAwaited: null,
      slowAt: null,
      down: 0,
      vms: [],
      hosts: [],
      neededVms: [],
    })),
  }),
  businessImpact: (all: Answer<'businessImpact'>): Answer<'businessImpact'> => ({
    ...all,
    worksAgainAt: null,
    incident: all.incident && { ...all.incident, ending: null },
  }),
  serviceOutages: (all: Answer<'serviceOutages'>) => ({ ...all, items: all.items.map(redact) }),
};
