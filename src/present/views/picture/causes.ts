/** The causes that have a look of their own on the stage. Any other failure is a red cross. */
import type { Damage } from '../../../simulation/domain/backup/disaster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import type { IconName } from '../../../console/ui/controls/icons.tsx';
import { NO_POWER, type HostRow } from '../../../console/view-models/picture/host-rows.ts';

export type DrawnCause = 'power' | 'site' | 'slow' | 'encrypted' | 'destroyed';

export const CAUSE_ICONS: Record<DrawnCause, IconName> = {
  power: 'power',
  site: 'close',
  slow: 'clock',
  encrypted: 'lock',
  destroyed: 'close',
};

export const DAMAGE_CAUSES: Record<Damage, DrawnCause> = { attacked: 'encrypted', destroyed: 'destroyed' };

export const isPartSlow = (id: string, { tables }: DatacenterState): boolean =>
  [...tables.faults.values()].some(
    ({ fault }) =>
      (fault.kind === 'hostSlow' && fault.host === id) || (fault.kind === 'arraySlow' && fault.array === id),
  );

export const causeIn = (
  { id, site, damage }: Host,
  { look }: HostRow,
  state: DatacenterState,
): DrawnCause | undefined => {
  if (damage) return look.state === 'failed' ? DAMAGE_CAUSES[damage] : undefined;
  if (site && state.tables.sites.get(site)?.down) return 'site';
  if (look.word === NO_POWER) return 'power';
  return look.state === 'fine' && isPartSlow(id, state) ? 'slow' : undefined;
};
