/** Faults of virtual machines, their guests and the host services that run them. */
import type { HostId, VmId } from '../ids.ts';
import { END_ALONE } from './end-alone.ts';
import type { CatalogueOf } from './fault-info.ts';

export type HyperVFaults = {
  vmConfigCorrupt: { vm: VmId };
  savedStateCorrupt: { vm: VmId };
  replicationError: { vm: VmId };
  virtualNetworkMissing: { host: HostId };
  hostMemoryPressure: { host: HostId; megabytes: number };
  cpuMismatch: { host: HostId };
  vmmsStop: { host: HostId };
  vmWorkerCrash: { vm: VmId };
  resourceHang: { vm: VmId };
  guestBugcheck: { vm: VmId; autoReboot: boolean };
  appCrash: { vm: VmId };
  guestHang: { vm: VmId };
  guestShutdown: { vm: VmId };
  cpuSurge: { vm: VmId };
  memorySurge: { vm: VmId };
};

export const HYPERV_FAULTS: CatalogueOf<HyperVFaults> = {
  vmConfigCorrupt: {
    label: 'Configuration file corrupt',
    inject: 'Corrupt the configuration file',
    heal: 'Restore the configuration file',
    rule: 'F-34',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  savedStateCorrupt: {
    label: END_ALONE.savedStateCorrupt,
    inject: 'Corrupt the saved state',
    heal: 'Restore the saved state file',
    rule: 'R-82',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  replicationError: {
    label: 'Replication error',
    inject: 'Stop replication with an error',
    heal: null,
    rule: 'R-1823',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  virtualNetworkMissing: {
    label: 'Virtual network missing',
    inject: 'Delete the virtual network',
    heal: 'Create the virtual network again',
    rule: 'F-33',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  hostMemoryPressure: {
    label: 'High memory use in the parent partition',
    inject: 'Use up memory on the host',
    heal: 'Free the memory',
    rule: 'F-31',
    fields: {
      host: { is: 'host', label: 'Host' },
      megabytes: { is: 'megabytes', label: 'Memory', least: 1, most: 1_048_576, usual: 8_192 },
    },
  },
  cpuMismatch: {
    label: 'Processor feature missing',
    inject: 'Replace the processors with older ones',
    heal: 'Install the same processors as in the other hosts',
    rule: 'R-81',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  vmmsStop: {
    label: 'Virtual Machine Management service stopped',
    inject: 'Stop the Virtual Machine Management service',
    heal: 'Start the Virtual Machine Management service',
    rule: 'F-29',
    fields: { host: { is: 'host', label: 'Host' } },
  },
  vmWorkerCrash: {
    label: 'Worker process crash',
    inject: 'Crash the worker process',
    heal: null,
    rule: 'F-25',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  resourceHang: {
    label: END_ALONE.resourceHang,
    inject: 'Hang the cluster resource',
    heal: 'Make the resource respond again',
    rule: 'F-30',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  guestBugcheck: {
    label: 'Guest stop error',
    inject: 'Crash the guest (blue screen)',
    heal: null,
    rule: 'F-26',
    fields: {
      vm: { is: 'vm', label: 'Virtual machine' },
      autoReboot: { is: 'flag', label: 'Restart automatically', usual: true },
    },
  },
  appCrash: {
    label: END_ALONE.appCrash,
    inject: 'Crash the application',
    heal: 'Start the application again',
    rule: 'R-502',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  guestHang: {
    label: END_ALONE.guestHang,
    inject: 'Hang the guest',
    heal: 'Reset the virtual machine',
    rule: 'F-27',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  guestShutdown: {
    label: 'Guest shut down from inside',
    inject: 'Shut down from inside the guest',
    heal: null,
    rule: 'F-28',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  cpuSurge: {
    label: 'High CPU load in the guest',
    inject: 'Drive up the CPU load',
    heal: 'Return the CPU load to normal',
    rule: 'F-60',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
  memorySurge: {
    label: 'High memory use in the guest',
    inject: 'Drive up the memory use',
    heal: 'Return the memory use to normal',
    rule: 'F-60',
    fields: { vm: { is: 'vm', label: 'Virtual machine' } },
  },
};
