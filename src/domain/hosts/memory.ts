/** Host memory: what a VM takes beyond its assigned RAM, and what the parent partition keeps. MiB throughout. */

/** Kept for the parent partition and the hypervisor. */
export const HOST_RESERVE_MB = 2048;

/** Assigned memory plus overhead: 32 MB for the first GB and 8 MB for each further one. */
export const vmMemoryMB = (ramMB: number): number =>
  ramMB + 32 + 8 * Math.max(0, Math.ceil(ramMB / 1024) - 1);

/**
 * Assigned memory that a host keeps for a VM whatever others need: all of it where it is static, its startup RAM with
 * Dynamic Memory, and what it had where that can't change at the moment.
 */
export const keptMB = ({
  ramMB,
  heldMB,
}: {
  readonly ramMB: number;
  readonly heldMB: number | null;
}): number => heldMB ?? ramMB;
