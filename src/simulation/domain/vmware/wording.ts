/** Events that ESX has in common with Hyper-V, in the words of ESX and without the logs of Windows. */
import type { SimEvent } from '../events.ts';

/** What the engine adds to the data of an event about an ESX host or one of its virtual machines. */
export const ON_ESX = { hypervisor: 'ESX' } as const;

export const isOnEsx = ({ data }: Partial<Pick<SimEvent, 'data'>>): boolean =>
  data?.hypervisor === ON_ESX.hypervisor;

/** The texts that replace the default event texts on ESX. */
export const ESX_TEXTS: Partial<Record<SimEvent['kind'], string>> = {
  hostStopError: '{host} crashed with a purple diagnostic screen: {why}; everything in its memory was lost',
  hostRestarts: '{host} wrote its core dump and is restarting',
  stopErrorReported: '{host} restarted after a crash, and its core dump was saved',
  vmStartFailed: '{vm} could not be started on {host}: {needMB} MB of memory needed, {freeMB} MB free',
  vmShuttingDown: '{vm} is shutting down through VMware Tools',
  vmWorkerCrashed:
    'the VMX process of {vm} on {host} crashed: the virtual machine is off, and its memory was not saved',
  memoryTaken: 'a process in the service console of {host} is using {megabytes} MB of memory',
};
