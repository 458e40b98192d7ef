/** The states of the services of a datacenter: now, and over a period. */
import type { Stretch } from '../../../domain/services/service.ts';
import { memoryMs, stretchesFrom } from '../../../domain/services/stretches.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { servicesIn } from './defined.ts';
import { evidenceIn } from './evidence.ts';
import { slownessIn } from './slowness.ts';

/** Without `contention`, no service is Degraded because it is slow, and load is not calculated. */
type Options = { contention: boolean };
const WITH_CONTENTION: Options = { contention: true };

/** The stretches of a period. Beyond the present, outages that are in progress go on. */
export const expectedStretches = (
  world: ReadWorld,
  from: SimMs,
  to: SimMs,
  { contention } = WITH_CONTENTION,
): Stretch[] => {
  const services = servicesIn(world);
  const evidence = evidenceIn(world, from - memoryMs(services));
  const slows = contention ? slownessIn(world, services, evidence, { from, to }) : null;
  return [...stretchesFrom(services, { ...evidence, slowsOf: ({ name }) => slows?.get(name) ?? [] }).values()]
    .flat()
    .map((stretch) => ({ ...stretch, from: Math.max(from, stretch.from), to: Math.min(to, stretch.to) }))
    .filter((stretch) => stretch.to > stretch.from);
};

/** When services were not Available between two times, as far as the datacenter still lists its outages. */
export const stretchesIn = (
  world: ReadWorld,
  from: SimMs = 0,
  to: SimMs = world.now,
  options = WITH_CONTENTION,
): Stretch[] =>
  from < Math.min(to, world.now) ? expectedStretches(world, from, Math.min(to, world.now), options) : [];

/** By name, the services that are not Available now. */
export const troubledNow = (world: ReadWorld): Map<string, Stretch> =>
  new Map(expectedStretches(world, world.now, world.now + 1).map((stretch) => [stretch.service, stretch]));
