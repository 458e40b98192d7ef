/** The people of a datacenter's company at an instant. */
import { localMs } from '../../../domain/load/curves.ts';
import type { Workforce } from '../../../domain/services/people.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { figuresIn } from '../figures/figures.ts';

/** Our default number of employees limits nothing: the users that someone entered for a service are better known. */
export const workforceIn = (world: ReadWorld, at: SimMs = world.now): Workforce => ({
  money: figuresIn(world),
  people: (world.money?.employees ?? world.money?.assumed?.employees) || Infinity,
  local: localMs(world.datacenter.startsAt) + at,
});
