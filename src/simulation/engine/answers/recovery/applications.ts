/**
 * Extends a recovery plan to the applications of guest clusters. Its other steps bring back their nodes, disks and
 * domain controllers, but a Failed application would still wait an hour for its retry.
 */
import type { GuestClusterId } from '../../../domain/ids.ts';
import type { RecoveryStep, WholePlan } from '../../../domain/outages/recovery-plan.ts';
import type { SimMs } from '../../../domain/units.ts';
import type { Sliced } from '../../../../lib/slices.ts';
import type { World } from '../../kernel/world.ts';
import {
  applicationsDown,
  isApplicationUp,
  LONGEST_RETRY_MS,
  rescuingNodeOf,
} from '../diagnosis/applications.ts';
import { MOMENT_MS } from './plan.ts';
import { nextPollAt } from './plays.ts';
import { Rehearsal } from './rehearsal.ts';

/** The budget of queue entries for one play. */
const MAX_WORK = 50_000;
/** Limits how often a failover that has not helped is repeated. */
const MAX_TRIES = 2;
/** How many steps for protection are each tested for being needed by an application. */
const MAX_DOUBTS = 8;

/** `backAt` lacks the applications that stay down. */
type Played = { failovers: RecoveryStep[]; backAt: Map<GuestClusterId, SimMs> };

/** Plays these steps and, if `mayFailOver`, moves each Failed application. Returns null if it cannot finish. */
function* played(
  world: World,
  plan: WholePlan,
  steps: readonly RecoveryStep[],
  mayFailOver: boolean,
): Sliced<Played | null> {
  const ids = applicationsDown(world);
  const play = new Rehearsal(world, new Set(plan.keptDown));
  const { failovers, backAt }: Played = { failovers: [], backAt: new Map() };
  const rest = steps.toSorted((a, b) => a.at - b.at);
  const doneAt = Math.max(plan.backAt, rest.at(-1)?.at ?? 0);
  const end = doneAt + LONGEST_RETRY_MS;
  const help = (guestCluster: GuestClusterId): void => {
    const to = rescuingNodeOf(play.world, guestCluster);
    const tries = failovers.filter(
      ({ args }) => 'guestCluster' in args && args.guestCluster === guestCluster,
    );
    const step =
      to && ({ name: 'failOverApplication', args: { guestCluster, to }, at: play.world.now } as const);
    if (step && tries.length < MAX_TRIES && play.take(step)) failovers.push(step);
  };
  while (play.work < MAX_WORK) {
    const { now } = play.world;
    while (rest[0]?.at <= now) if (!play.take(rest.shift()!) && failovers.length > 0) return null;
    for (const id of ids) {
      if (mayFailOver) help(id);
      if (!isApplicationUp(play.world, id)) backAt.delete(id);
      else if (!backAt.has(id)) backAt.set(id, now);
    }
    if (now >= end || (now >= doneAt && backAt.size === ids.length)) return { failovers, backAt };
    // A step can end a freeze, which is recorded only when its instant is over.
    const due = steps.some(({ at }) => at === now) ? now : play.nextAt();
    yield play.runUntil(
      Math.min(nextPollAt(play, plan.at, due), rest[0]?.at ?? (now < doneAt ? doneAt : end)),
    );
  }
  return null;
}

const isLater = (tried: Played | null, than: Played): boolean =>
  [...than.backAt].some(([id, at]) => (tried?.backAt.get(id) ?? Infinity) > at + MOMENT_MS);

/** `failovers` are the added steps. `needed` are those of the protection without which an application is back later. */
export function* withApplications(
  world: World,
  plan: WholePlan,
): Sliced<{ plan: WholePlan; failovers: RecoveryStep[]; needed: RecoveryStep[] }> {
  const ids = plan.isTried ? applicationsDown(world) : [];
  const { protection } = plan;
  const steps = [...plan.steps, ...protection.steps];
  const best =
    ids.length === 0
      ? null
      : ((yield* played(world, plan, steps, true)) ?? (yield* played(world, plan, steps, false)));
  if (best === null) return { plan, failovers: [], needed: [] };
  const { failovers } = best;
  const needed: RecoveryStep[] = [];
  for (const step of protection.steps.slice(0, MAX_DOUBTS)) {
    const others = steps.filter((it) => it !== step);
    if (isLater(yield* played(world, plan, others, true), best)) needed.push(step);
  }
  const applications = ids.flatMap((guestCluster) => {
    const backAt = best.backAt.get(guestCluster) ?? null;
    // Like a machine that was stopped on purpose, its application is left alone.
    return backAt === null && world.guestClusters[guestCluster].outage?.planned
      ? []
      : { guestCluster, backAt };
  });
  const quickens = protection.quickens || failovers.length + needed.length > 0;
  return { plan: { ...plan, applications, protection: { ...protection, quickens } }, failovers, needed };
}
