import type { HostId } from '../../../domain/ids.ts';
import { vmMemoryMB } from '../../../domain/hosts/memory.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';

/** The memory that virtual machines being created on a host will need, MiB. Each of them has one flow. */
export const comingMB = (world: ReadWorld, host: HostId): number =>
  allOf(world.flows)
    .filter((flow) => flow.host === host && (flow.kind === 'deploy' || flow.kind === 'setup'))
    .reduce((sum, { vm }) => sum + vmMemoryMB(world.vms[vm].ramMB), 0);
