/** The commands that change or delete a virtual machine. */
import type { JobId, VmId } from '../domain/ids.ts';
import type { CheckpointRefusal } from './order-refusals.ts';

export type LifecycleCommands = {
  /** Its files go with it, and so does a LUN that nothing else needs, unless `keepLuns` leaves that empty. */
  deleteVm: {
    args: { vm: VmId; keepLuns: boolean };
    ok: { job: JobId };
    no:
      | CheckpointRefusal
      | 'quorum-undecided'
      | 'service-hung'
      | 'vm-has-no-host'
      | 'vm-must-stop'
      | 'vm-is-guest-node'
      | 'vm-is-last-server';
  };
};
