/** Host memory: what a VM takes beyond its assigned RAM, and what the parent partition keeps. MiB throughout. */

/**
 * The maximum reserve for the parent partition and the hypervisor, which sizing assumes. From 2012 R2, it is an
 * estimate.
 */
export const HOST_RESERVE_MB = 2048;

/** Microsoft recommends 2 GB for a full installation of Windows Server 2008, and 1 GB for Server Core. */
const CORE_RESERVE_MB = 1024;

type Parent = {
  readonly install: string;
  readonly coreSavesMemory?: boolean | undefined;
  readonly esx?: unknown;
};

/**
 * Returns the memory that a host keeps for itself. Without `coreSavesMemory`, both installations keep the same,
 * as older files expect.
 */
export const parentMB = ({ coreSavesMemory, install, esx }: Parent): number =>
  coreSavesMemory && install === 'Core' && !esx ? CORE_RESERVE_MB : HOST_RESERVE_MB;

/** Assigned memory plus overhead: 32 MB for the first GB and 8 MB for each further one. */
export const vmMemoryMB = (ramMB: number): number =>
  ramMB + 32 + 8 * Math.max(0, Math.ceil(ramMB / 1024) - 1);

/**
 * Returns the memory that a host keeps for a VM whatever others need: all of its static memory, its startup RAM with
 * Dynamic Memory, or `heldMB` while the amount cannot change.
 */
export const guaranteedMB = ({
  ramMB,
  heldMB,
}: {
  readonly ramMB: number;
  readonly heldMB: number | null;
}): number => heldMB ?? ramMB;
