/** Preconditions that several faults share. */
import type { HostId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { checkHostOn } from '../hardware/host-power.ts';
import { refuseFault } from './fault-rule.ts';

export const checkFaultHostOn = (world: ReadWorld, id: HostId): Refusal | null =>
  checkHostOn(world, id, 'fault.host');

export const checkFaultHostIsNode = (world: ReadWorld, id: HostId): Refusal | null =>
  world.hosts[id].node === null ? refuseFault('not-a-node', 'host', { host: world.hosts[id].name }) : null;
