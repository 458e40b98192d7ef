import type { ReadWorld } from '../kernel/context.ts';
import { allOf } from '../kernel/small-tables.ts';

/** Whether the whole site is without power (F-61). */
export const isSiteDark = ({ faults }: ReadWorld): boolean =>
  allOf(faults).some(({ fault }) => fault.kind === 'sitePowerLoss');
