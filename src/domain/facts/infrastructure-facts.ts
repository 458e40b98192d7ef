/** What administrators set up: hosts, host groups and clusters. */
import type { FactInfo } from '../facts.ts';

export const infrastructureFacts = {
  heartbeatConfigured: {
    area: 'heartbeat',
    level: 'info',
    text: 'the heartbeat settings of {cluster} were changed: {changes}',
    rule: 'R-360',
  },
  networkRoleChanged: {
    area: 'network',
    level: 'info',
    text: 'the role of {network} was changed to "{role}"',
    rule: 'R-361',
  },
} as const satisfies Record<string, FactInfo>;
