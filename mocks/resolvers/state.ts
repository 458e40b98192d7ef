/** Resolves the queries about the present state of virtual machines, hosts and clusters. */
import type { EntityOf } from '../../src/simulation/domain/records.ts';
import { refused } from '../http/problem.ts';
import type { Resolvers } from '../http/resolver.ts';
import { orUnknown, unknownObject, wholeList } from './answers.ts';

export const state = {
  vmStatuses: async ({ ask }) => wholeList(await ask('vmStatuses', {})),
  hostStatuses: async ({ ask }) => {
    const found = await ask('hostStatuses', {});
    return wholeList(found.map(({ evident: _evident, ...host }) => host));
  },
  memory: async ({ ask, params: { vm } }) => orUnknown(await ask('memory', { vm }), 'vm', vm),
  vmOptions: async ({ ask, params: { vm } }) => {
    const found = await ask('vmOptions', { vm });
    return orUnknown(found && { mostVcpus: found.mostVcpus, locks: found.locks }, 'vm', vm);
  },
  clusterMembers: async ({ ask, params: { cluster: id } }) => {
    const [clusters, components] = await Promise.all([
      ask('entities', { kind: 'clusters' }),
      ask('entities', { kind: 'components' }),
    ]);
    const cluster = (clusters as EntityOf<'clusters'>[]).find((one) => one.id === id);
    if (!cluster) throw unknownObject('cluster', id);
    const component = (components as EntityOf<'components'>[]).find((one) => one.id === cluster.component);
    return { members: component?.members ?? [] };
  },
  clusterProposal: async ({ ask, query }) => {
    const found = await ask('clusterProposal', { nodes: query.node });
    if ('because' in found) throw refused({ ...found, field: 'node' });
    return found;
  },
  validation: async ({ ask, params: { cluster }, query: { newcomer: newcomers } }) => {
    // The proposal refuses a host that is unknown, off, or already a node.
    const alone = newcomers && (await ask('clusterProposal', { nodes: newcomers }));
    if (alone && 'because' in alone) throw refused({ ...alone, field: 'newcomer' });
    return orUnknown(await ask('validation', { cluster, newcomers }), 'cluster', cluster);
  },
  tolerance: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('tolerance', { cluster }), 'cluster', cluster),
  siteCopies: ({ ask }) => ask('siteCopies', {}),
  power: async ({ ask }) => wholeList(await ask('power', {})),
  clusterUpdates: async ({ ask, params: { cluster } }) =>
    orUnknown(await ask('clusterUpdates', { cluster }), 'cluster', cluster),
  proTips: async ({ ask }) => wholeList(await ask('proTips', {})),
} satisfies Partial<Resolvers>;
