/** The requests that change or delete a virtual machine. */
import { vmId } from './ids.ts';
import { z } from './schema.ts';

export const LIFECYCLE_DETAILS = {
  makeHighlyAvailable: {
    summary:
      'Make highly available: the virtual machine must be stopped or saved. It and its LUNs join the cluster of its host, with all virtual machines on those LUNs',
  },
  removeHighAvailability: {
    summary:
      'Remove high availability: the virtual machine must be stopped or saved. It and its LUNs stay on their present node, with all virtual machines on those LUNs',
  },
  deleteVm: {
    summary:
      'Delete virtual machine: it must be stopped or saved. Its disks and checkpoints are deleted, and so is each LUN that nothing else uses',
    body: z.strictObject({
      keepLuns: z.boolean().default(false).meta({
        title: 'Keep its LUNs',
        description: 'LUNs that nothing else uses stay on their array, empty',
      }),
    }),
  },
} as const;

/** As the journal stores them. */
export const lifecycleArgs = {
  deleteVm: z.object({ vm: vmId, keepLuns: z.boolean() }),
};

export type LifecycleArgs = { [N in keyof typeof lifecycleArgs]: z.infer<(typeof lifecycleArgs)[N]> };
