/** Faults of nodes and their cluster service. */
import type { HostId } from '../ids.ts';
import type { CatalogueOf } from './fault-info.ts';

export type NodeFaults = {
  nodePowerLoss: { host: HostId };
  blueScreen: { host: HostId };
  clusterServiceKill: { host: HostId };
  clusterServiceHang: { host: HostId };
  mixedVersionJoin: { host: HostId };
  patchDrift: { host: HostId };
  sitePowerLoss: Record<never, never>;
};

export const NODE_FAULTS: CatalogueOf<NodeFaults> = {
  nodePowerLoss: {
    label: 'Node power loss',
    inject: 'Kill node (power loss)',
    heal: 'Restore power',
    cause: '{host} lost power',
    repair: 'Restore power to {host}',
    back: ['has power again', 'have power again'],
    rule: 'F-01',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  blueScreen: {
    label: 'Stop error',
    inject: 'Blue screen (stop error)',
    heal: null,
    cause: '{host} crashed with a stop error',
    causeOnEsx: '{host} crashed with a purple diagnostic screen',
    repair: null,
    rule: 'F-02',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  clusterServiceKill: {
    label: 'Cluster service killed',
    inject: 'Kill the cluster service',
    heal: null,
    cause: 'the cluster service on {host} stopped unexpectedly',
    repair: null,
    rule: 'F-04',
    fields: { host: { is: 'host', label: 'Node' } },
  },
  clusterServiceHang: {
    label: 'Cluster service hung',
    inject: 'Hang the cluster service',
    heal: null,
    cause: 'the cluster service on {host} stopped responding',
    repair: null,
    rule: 'F-05',
    fields: { host: { is: 'host', label: 'Node' } },
  },
  mixedVersionJoin: {
    label: 'Wrong version of Windows Server installed',
    inject: 'Install the wrong version of Windows Server',
    heal: 'Install the right version of Windows Server',
    cause: '{host} [was|were] reinstalled with another version of Windows Server',
    problem: {
      severity: 'warning',
      text: 'has a different version of Windows Server than the other nodes',
      detail: 'it cannot join their cluster',
    },
    repair: 'Install the right version of Windows Server on {host}',
    rule: 'F-44',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  patchDrift: {
    label: 'Different updates installed',
    inject: 'Install updates on this host only',
    heal: 'Install the same updates on all hosts',
    cause: '{host} received updates that the other nodes do not have',
    causeOnEsx: '{host} received updates that the other hosts do not have',
    problem: { severity: 'warning', text: 'has updates that the other nodes do not have' },
    repair: 'Install the updates of {host} on all hosts',
    rule: 'F-43',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  sitePowerLoss: {
    label: 'Site power loss',
    inject: 'Cut the power to the datacenter',
    heal: 'Restore power',
    cause: 'the whole datacenter lost power',
    repair: 'Restore power to the datacenter',
    back: ['The datacenter has power again', ''],
    rule: 'F-61',
    fields: {},
  },
};
