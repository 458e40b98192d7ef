/** The commands that change or delete a virtual machine. */
import type { JobId, VmId } from '../domain/ids.ts';
import type { CheckpointRefusal } from './order-refusals.ts';

type AvailabilityRefusal =
  | CheckpointRefusal
  | 'quorum-undecided'
  | 'service-hung'
  | 'availability-needs-stop'
  | 'companion-must-stop'
  | 'vm-configuration-corrupt';

export type LifecycleCommands = {
  /** It gets a group in the cluster of its host, together with those that share a LUN with it. */
  makeHighlyAvailable: {
    args: { vm: VmId };
    ok: { job: JobId };
    no:
      | AvailabilityRefusal
      | 'already-highly-available'
      | 'host-not-clustered'
      | 'node-takes-no-group'
      | 'array-without-reservations'
      | 'no-node-for-disk'
      | 'no-sas-port'
      | 'array-not-reached';
  };
  /** It and its LUNs then belong to the node that owns its group. */
  removeHighAvailability: {
    args: { vm: VmId };
    ok: { job: JobId };
    no: AvailabilityRefusal | 'not-highly-available' | 'vm-on-shared-volume';
  };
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
