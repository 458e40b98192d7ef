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
  hostAdded: { area: 'node', level: 'info', text: '{host} was added: {hardware}', rule: 'R-362' },
  adapterAdded: {
    area: 'network',
    level: 'info',
    text: 'a network adapter was added to {host}, which now has {ports|port|ports} on {network}',
    rule: 'R-369',
  },
  hostRemoved: { area: 'node', level: 'info', text: '{host} was removed from the datacenter', rule: 'R-363' },
  clusterCreated: {
    area: 'quorum',
    level: 'info',
    text: '{cluster} was created on {hosts} with {model}: {need} of {total|vote|votes} needed',
    event: { id: 1061, log: 'System' },
    rule: 'R-364',
  },
  clusterNotCreated: {
    area: 'quorum',
    level: 'error',
    text: 'the cluster {name} was not created: {reason}',
    rule: 'R-365',
  },
  hostGroupCreated: {
    area: 'node',
    level: 'info',
    text: 'the host group {name} was created in {parent}',
    rule: 'R-366',
  },
  hostGroupRenamed: {
    area: 'node',
    level: 'info',
    text: 'the host group {before} was renamed to {name}',
    rule: 'R-366',
  },
  hostGroupDeleted: { area: 'node', level: 'info', text: 'the host group {name} was deleted', rule: 'R-366' },
  hostGroupEntered: {
    area: 'node',
    level: 'info',
    text: '{name} was moved to the host group {to}',
    rule: 'R-366',
  },
} as const satisfies Record<string, FactInfo>;
