/** Refused rolling updates. */
import { fault, refused, type RefusedActionCase } from './row.ts';

const update = (at = '1m', more: object = {}) => ({ at, do: 'updateCluster', cluster: 'CLUSTER1', ...more });

export const REFUSED_UPDATES: RefusedActionCase[] = [
  refused('a cluster that is being updated', update(), 'update-in-progress cluster', {
    before: [update('1s')],
  }),
  refused('a cluster that has all updates', update('2h'), 'no-updates updates', {
    before: [update('1s', { updates: 'all' })],
  }),
  refused('a node without power', update(), 'cluster-not-whole cluster', {
    before: [fault('nodePowerLoss', { host: 'NODE3' })],
  }),
  refused('a node that its administrator cannot reach', update(), 'cluster-not-whole cluster', {
    before: [fault('networkDown', { network: 'Public' })],
  }),
  refused('a node that is paused', update(), 'cluster-not-whole cluster', {
    before: [{ do: 'pauseNode', host: 'NODE3' }],
  }),
  refused('a cluster without a spare vote', update('3m'), 'cluster-not-whole cluster', {
    before: [
      { do: 'evictNode', host: 'NODE3' },
      { at: '1m', do: 'changeQuorum', cluster: 'CLUSTER1', model: 'NM' },
    ],
  }),
  refused('a virtual machine with one possible owner', update(), 'node-cannot-be-emptied cluster', {
    changes: [['vms[0].possibleOwners', ['NODE1']]],
  }),
];
