/** Finds the disasters that are in effect. */
import type { Attack } from '../../domain/backup/disaster.ts';
import { isDisaster } from '../../domain/faults/disaster-faults.ts';
import type { ArrayId, SiteId } from '../../domain/ids.ts';
import type { Ctx, ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';

export type ReadFault = ReadWorld['faults'][string];
export type ActiveAttack = ReadFault & { readonly attack: Readonly<Attack> };

export const disastersIn = (world: ReadWorld): ReadFault[] =>
  allOf(world.faults).filter(({ fault }) => isDisaster(fault));

/** An attack lasts until the directory is recovered. */
export const attackIn = (world: ReadWorld): ActiveAttack | undefined =>
  allOf(world.faults).find((it): it is ActiveAttack => it.attack !== undefined);

/** Whether a fault destroys what stands in a site, or else this array. */
export const destroys = (fault: ReadFault['fault'], site: SiteId | null, array?: ArrayId): boolean =>
  fault.kind === 'datacenterDestroyed' ||
  (fault.kind === 'siteDestroyed' && fault.site === site) ||
  (fault.kind === 'arrayDestroyed' && fault.array === array);

/** Sets `nextId.recovery`, by which rules and plays skip all search for lost files in a datacenter that never lost any. */
export const noteDisaster = (ctx: Ctx): void => void ctx.newNumber('recovery');
