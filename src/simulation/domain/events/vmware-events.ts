/** Events about VirtualCenter, VMotion, VMware HA and conversions. None of them is in a Windows log. */
import type { SimEventInfo } from '../events.ts';

export const vmwareEvents = {
  //
  virtualCenterAdded: {
    area: 'node',
    level: 'info',
    text: 'the VirtualCenter server {name} was added with {hosts|ESX host|ESX hosts} and {vms|virtual machine|virtual machines}; a host is OK (Limited) until its credentials are entered',
  },
  //
  credentialsEntered: {
    area: 'node',
    level: 'info',
    text: 'the credentials and the certificate of {host} were accepted, and its status is OK',
  },
  //
  vmotionStarted: {
    area: 'vm',
    level: 'info',
    text: 'VMotion of {vm} from {from} to {host} started; its guest keeps running',
  },
  //
  vmotionPaused: {
    area: 'vm',
    level: 'info',
    text: '{vm} paused on {host} for the last step of VMotion',
  },
  //
  vmotionCompleted: {
    area: 'vm',
    level: 'info',
    text: 'VMotion of {vm} to {host} completed after {seconds} s',
  },
  //
  vmotionFailed: {
    area: 'vm',
    level: 'error',
    text: 'VMotion of {vm} to {host} failed: {reason}',
  },
  //
  haHostFailed: {
    area: 'heartbeat',
    level: 'error',
    text: 'VMware HA declared {host} failed after {seconds} s without a heartbeat',
  },
  //
  haRestarting: {
    area: 'vm',
    level: 'warning',
    text: 'VMware HA is restarting {vm} on {host}; its guest has to boot',
  },
  //
  haCannotRestart: {
    area: 'vm',
    level: 'error',
    text: 'VMware HA found no host in {name} that can start {vm}, and tries again every {minutes} min',
  },
  //
  haHostIsolated: {
    area: 'heartbeat',
    level: 'warning',
    text: 'VMware HA found {host} isolated from the management network: its virtual machines keep running, and the locks on their files keep other hosts from starting them',
  },
  //
  haHostReconnected: {
    area: 'heartbeat',
    level: 'info',
    text: 'VMware HA receives heartbeats from {host} again',
  },
  //
  vmConverting: {
    area: 'vm',
    level: 'info',
    text: 'the disks of {vm} are being copied to {lun} on {host} and converted from VMDK to VHD: {megabytes} MB',
  },
  //
  vmConverted: {
    area: 'vm',
    level: 'info',
    text: '{vm} was converted to Hyper-V on {host}, with its disks on {lun}{availability}; work inside its guest is not simulated',
  },
  //
  conversionFailed: {
    area: 'vm',
    level: 'error',
    text: '{vm} could not be converted for {target} and stays on ESX, unchanged: {why}',
  },
  //
  conversionCanceled: {
    area: 'vm',
    level: 'warning',
    text: 'the conversion of {vm} was canceled, and the virtual machine stays on ESX, unchanged',
  },
} as const satisfies Record<string, SimEventInfo>;
