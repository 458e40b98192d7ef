/** The power plan of a host, and its power draw, calculated on demand (Core Parking, 2008 R2). */
import { hostOs, OS_NAMES } from '../../../domain/versions/cluster-os.ts';
import type { HostId } from '../../../domain/ids.ts';
import {
  canPark,
  hostDraw,
  POWER_PLAN_NAMES,
  type HostDraw,
  type PowerPlan,
} from '../../../domain/hosts/power.ts';
import type { ReadWorld } from '../../kernel/context.ts';
import { loadOfHost, momentNow } from '../../load/present.ts';
import { checkPoweredOn } from './nodes.ts';
import {
  checkInOrder,
  checkKnownHost,
  refuse,
  type CheckResult,
  type CommandRule,
} from '../../checks/command-rule.ts';

const clusterOf = (world: ReadWorld, id: HostId) => {
  const { cluster } = world.hosts[id];
  return cluster === null ? null : world.clusters[cluster];
};

export const drawOf = (world: ReadWorld, id: HostId): HostDraw =>
  hostDraw(world.hosts[id], clusterOf(world, id), loadOfHost(world, id, momentNow(world)).processors);

const checkParks = (world: ReadWorld, id: HostId): CheckResult => {
  const host = world.hosts[id];
  const cluster = clusterOf(world, id);
  return canPark(host, cluster)
    ? null
    : refuse('no-core-parking', 'host', { host: host.name, os: OS_NAMES[hostOs(host, cluster)] });
};

const checkOther = (world: ReadWorld, id: HostId, plan: PowerPlan): CheckResult => {
  const { name, powerPlan } = world.hosts[id];
  return powerPlan === plan
    ? refuse('same-power-plan', 'plan', { host: name, plan: POWER_PLAN_NAMES[plan] })
    : null;
};

export const changePowerPlan: CommandRule<'changePowerPlan'> = (ctx, { host: id, plan }) => {
  const { world } = ctx;
  const refusal = checkInOrder(
    () => checkKnownHost(world, id, 'host'),
    () => checkParks(world, id),
    () => checkPoweredOn(world, id),
    () => checkOther(world, id, plan),
  );
  if (refusal) return refusal;
  const name = POWER_PLAN_NAMES[plan];
  const cause = ctx.emit(
    'ordered',
    { host: id },
    { data: { command: 'Change power plan', subject: `${world.hosts[id].name} to ${name}` } },
  );
  const host = ctx.edit('hosts', id);
  host.powerPlan = plan;
  const { parked, watts } = drawOf(ctx.world, id);
  ctx.emit(
    'powerPlanChanged',
    { host: id },
    { data: { plan: name, parked, of: host.logicalCpus, watts }, cause },
  );
  return { ok: true, value: { at: ctx.world.now } };
};
