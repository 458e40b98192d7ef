import { datacenter } from '../../src/simulation/engine/testing/datacenters.ts';
import type { Scenario, ScenarioVm } from '../../src/simulation/domain/scenario.ts';

const special: Record<number, Partial<ScenarioVm>> = {
  3: { name: 'LEGACY', integrationServices: false },
  4: { name: 'SPARE', state: 'off' },
  5: { name: 'PINNED', possibleOwners: ['NODE3', 'NODE1'] },
};

const cluster = datacenter({ nodes: 3, vmsPerNode: 2, vm: (index) => special[index] ?? {} });
const [first] = cluster.hosts;
const [anyVm] = cluster.vms;
const lun = (name: string) => ({ name, sizeMB: 102_400, letter: null });

/**
 * Three nodes and two standalone hosts, with one of each kind of virtual machine for which an action is refused: VM01
 * to VM03 (vm:1 to vm:3) are ordinary, LEGACY (vm:4) has no integration components, SPARE (vm:5) is off, PINNED (vm:6)
 * may not run on NODE2, and DEV01 (vm:7) is on a standalone host (host:4). DARK (host:5) has no power. VM01 and VM02
 * are the nodes of FILES (guestCluster:1), a file server that is active on VM02.
 */
export const fiveHosts: Scenario = {
  ...cluster,
  name: 'Five hosts',
  hostGroups: [{ name: 'Berlin', parent: null, hosts: [], clusters: [] }],
  hosts: [...cluster.hosts, { ...first, name: 'ALONE' }, { ...first, name: 'DARK', power: 'off' }],
  arrays: cluster.arrays.map((array) => ({
    ...array,
    luns: [...array.luns, lun('LUN-DEV01'), lun('LUN-FILES')],
  })),
  guestClusters: [
    {
      name: 'FILES',
      kind: 'file-server',
      quorumModel: 'NDM',
      members: ['VM01', 'VM02'],
      active: 'VM02',
      lun: 'LUN-FILES',
      keepApart: false,
    },
  ],
  vms: [...cluster.vms, { ...anyVm, name: 'DEV01', luns: ['LUN-DEV01'], on: 'ALONE' }],
};
