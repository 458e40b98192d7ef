import { vmHost } from '../../../domain/machines/vm-status.ts';
import type { Vm } from '../../../domain/records/virtual-machines.ts';
import type { World } from '../../kernel/world.ts';
import { isEncrypted } from '../../../domain/machines/encryption.ts';

/** In a drill, a guest that hangs or has lost its application must look like one that users cannot reach. */
const isUnreachable = ({ phase, connected }: Vm): boolean =>
  !connected ||
  ('guest' in phase && (phase.guest.kind === 'hung' || phase.guest.kind === 'applicationFailed'));

/**
 * Whether a virtual machine is waiting for a storage path, a controller failover of its array, or a connection to its
 * users.
 */
export const isHeldUp = (world: World, vm: Vm): boolean =>
  isUnreachable(vm) ||
  isEncrypted(vm) ||
  vm.luns.some((id) => {
    const { access, array, controller, frozen } = world.luns[id];
    const { stallUntil, controllersOut } = world.arrays[array];
    const isCutOff = access.some(
      ({ host, how }) => host === vmHost(vm.phase) && how !== 'direct' && how !== 'redirected',
    );
    return Boolean(frozen) || isCutOff || (Boolean(stallUntil) && controllersOut.includes(controller));
  });
