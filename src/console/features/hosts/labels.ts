/** Display labels for the keys in the records. */
import type { Nic } from '../../../simulation/domain/records/hardware.ts';

export const PURPOSES: Record<Nic['purpose'], string> = {
  parent: 'Management',
  heartbeat: 'Heartbeat',
  storage: 'Storage',
  guest: 'Virtual machines',
};
