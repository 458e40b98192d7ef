/** Explains what the placement of virtual machines on a LUN means for moves and failovers. */
import type { Lun } from '../../../simulation/domain/records/hardware.ts';
import { formatQuantity } from '../../../lib/format/format.ts';

export type Sharing = { risky: boolean; text: string };

type LunUse = {
  name: string;
  kind: Lun['kind'];
  witness: boolean;
  /** With the quorum model Disk Only, no node has a vote. */
  isOnlyVote: boolean;
  /** Names of the VMs on it. */
  vms: readonly string[];
  /** Names of the other LUNs that those VMs use. */
  others: readonly string[];
};

const alsoOn = (others: readonly string[]): string =>
  others.length === 0
    ? ''
    : ` The group also contains ${others.join(', ')}. ${others.length === 1 ? 'Both disks' : 'All of these disks'} move together, and the virtual machine goes down if one of them fails.`;

/** The counterpart of `alsoOn` for shared volumes, which do not move with their virtual machines. */
const alsoUsed = (others: readonly string[]): string =>
  others.length === 0
    ? ''
    : ` Virtual machines on this volume also use ${others.join(', ')}. A virtual machine goes down if any of its disks fails.`;

export const sharingOf = ({ name, kind, witness, isOnlyVote, vms, others }: LunUse): Sharing => {
  if (witness)
    return {
      risky: false,
      text: `${name} is the witness disk${isOnlyVote ? ', and the cluster runs only while this disk is online' : ''}. If the node that owns the disk is lost, another node takes it over. No virtual machine uses this disk.`,
    };
  if (vms.length === 0) return { risky: false, text: `No virtual machine uses ${name}.` };
  const hosts = kind === 'vmfs' ? 'ESX hosts' : 'nodes';
  if (kind !== 'plain')
    return {
      risky: false,
      text: `All ${hosts} mount ${name} and can write to it, so its virtual machines move and fail over separately, and the volume stays available on all ${hosts}. If the volume is lost, all of its virtual machines go down.${alsoUsed(others)}`,
    };
  if (vms.length === 1)
    return {
      risky: false,
      text: `Only ${vms[0]} uses ${name}, so this virtual machine moves and fails over separately from the others. A separate LUN for each virtual machine is recommended, unless you use shared volumes.${alsoOn(others)}`,
    };
  return {
    risky: true,
    text: `${formatQuantity(vms.length, 'virtual machine')} share ${name}, and only one node can own a disk. They are therefore saved, moved and restored together. Each is unavailable until all of them have moved, and after a failure, all must fit on the same node. Give each virtual machine its own LUN.${alsoOn(others)}`,
  };
};
