/** The refusal of actions and faults that need a running host. */
import type { HostId } from '../../domain/ids.ts';
import type { Refusal } from '../../domain/refusals.ts';
import type { ReadWorld } from '../kernel/context.ts';

/** Setup runs within a boot of its host. */
export const isInSetup = ({ upgrade, power }: ReadWorld['hosts'][string]): boolean =>
  upgrade !== undefined && power.kind === 'booting';

export const checkHostOn = (world: ReadWorld, id: HostId, field: string): Refusal | null => {
  const { name: host, power } = world.hosts[id];
  if (power.kind === 'on') return null;
  const because = isInSetup(world.hosts[id]) ? 'host-in-setup' : 'host-not-on';
  return { ok: false, because, field, facts: { host, state: power.kind } };
};
