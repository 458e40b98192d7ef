/** The rules of roles, by name. */
import { can } from '../../../domain/versions/versions.ts';
import { headedFor, keepsTogether, partnersOf, satisfies } from '../../cluster/groups/affinity.ts';
import { vmsOf } from '../../cluster/resources/resource.ts';
import type { Rule, Rules } from '../../kernel/context.ts';
import { allOf } from '../../kernel/small-tables.ts';
import { scheduleBalancing, balanceRules } from './balance.ts';
import { checkIn } from './checks.ts';
import { drainFirst, isFreeToMove } from './drain.ts';
import { failBackLive } from './failback.ts';
import { networkLost, networksChecked } from './network.ts';
import { parkedChecked } from './parked.ts';
import { queueLiveMigration, migrationEnded, continueQueue } from './queue.ts';
import { startRules } from './start.ts';

/** Changes come in bursts, so one check after this delay handles them together. */
const SETTLE_MS = 1_000;

const capacityChanged: Rule = (ctx) => {
  for (const { id, os } of allOf(ctx.world.clusters)) {
    if (!can(os, 'priorities')) continue;
    checkIn(ctx, id, 'parked', SETTLE_MS);
    scheduleBalancing(ctx, id);
  }
};

/** Rule: a group that a rule keeps together with others has moved live (R-1392). */
const partnersFollow: Rule<'host' | 'vm'> = (ctx, ids) => {
  const { world } = ctx;
  const host = ids.host;
  const group = world.groups[world.vms[ids.vm].group!];
  const rule = group.role!.affinityRule!;
  const partners = keepsTogether(rule) ? partnersOf(world, group) : [];
  const isLeaving = (partner: (typeof partners)[number]): boolean => {
    const to = world.vms[vmsOf(world, partner.id)[0]].queued?.to;
    const target = (to && world.hosts[to]?.node) ?? headedFor(partner);
    return target !== null && target !== partner.owner && !satisfies(world, rule, target, group.owner!);
  };
  // The last group to arrive leads, since two that pull in opposite directions would never settle.
  if (partners.some(isLeaving)) return;
  for (const partner of partners) {
    const [vm] = vmsOf(world, partner.id);
    if (world.vms[vm].queued || !isFreeToMove(world, vm)) continue;
    if (satisfies(world, rule, headedFor(partner) ?? group.owner!, group.owner!)) continue;
    const cause = ctx.emit('vmFollowsPartner', { vm, host }, { data: { by: group.name, rule: rule.name } });
    queueLiveMigration(ctx, vm, { to: host, job: null, cause });
  }
};

export const roleRules: Rules = {
  'roles.queue': continueQueue,
  'roles.migrationEnded': migrationEnded,
  'roles.drainFirst': drainFirst,
  'roles.failBack': failBackLive,
  'roles.networkLost': networkLost,
  'roles.networks': networksChecked,
  'roles.parked': parkedChecked,
  'roles.roomChanged': capacityChanged,
  'roles.partnersFollow': partnersFollow,
  ...startRules,
  ...balanceRules,
};
