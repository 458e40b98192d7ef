import type { SiteId } from '../../domain/ids.ts';
import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';
import { isSiteLost } from './sites.ts';

/** Whether the whole datacenter is without power (F-61), or this site of it (R-1141). */
export const isSiteDark = (world: ReadWorld, site: SiteId | null = null): boolean =>
  isSiteLost(world, site) ||
  allOf(world.faults).some(
    ({ fault }) => fault.kind === 'sitePowerLoss' || fault.kind === 'datacenterDestroyed',
  );
