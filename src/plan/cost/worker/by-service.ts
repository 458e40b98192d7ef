/** What a played case does to each service that the datacenter lists, so that each can be judged by its own targets. */
import { figureMs } from '../../../simulation/domain/business-figures/figures.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { inDependencyOrder } from '../../../simulation/domain/services/dependency-order.ts';
import { partsOf } from '../../../simulation/domain/services/parts.ts';
import type { MemberId, Service } from '../../../simulation/domain/services/service.ts';
import { recoveryMsOf } from '../../../simulation/domain/backup/equipment.ts';
import { equipmentNeededIn } from '../../../simulation/engine/answers/recovery/rebuild-order.ts';
import { MINUTE, type SimMs } from '../../../simulation/domain/units.ts';
import { figuresIn } from '../../../simulation/engine/business/figures/figures.ts';
import { presentServices } from '../../../simulation/engine/business/services/defined.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { CaseCell } from '../../risks/model/analysis.ts';
import type { DisasterRecovery, RecoveredItem } from '../../risks/model/recovery.ts';
import { NO_WAY_BACK, type FailureOutcome, type ServiceOutcome } from '../model/table.ts';

const listedIn = (world: World): Service[] => (world.services ? presentServices(world) : []);

const withEach = (
  world: World,
  whole: FailureOutcome,
  of: (name: string) => FailureOutcome,
): FailureOutcome => {
  const services = listedIn(world)
    .filter(({ role }) => !role)
    .map(({ name, downtimeMinutes, disasterMinutes, lostWorkMinutes }): ServiceOutcome => {
      const { services: _, ...outcome } = of(name);
      return { name, downtimeMinutes, disasterMinutes, lostWorkMinutes, outcome };
    });
  return services.length > 0 ? { ...whole, services } : whole;
};

/** Gives every service the result of the worst machine, where no play says which services that concerns. */
export const forAllServices = (world: World, whole: FailureOutcome): FailureOutcome =>
  withEach(world, whole, () => whole);

/** Risks plays a case only until it has settled, so the machines that are down then count with the time of the repair. */
const untilRepaired = (
  world: World,
  { machines, applications, frozen = [], failover }: CaseCell,
  repairMs: SimMs,
): RecoveredItem[] => {
  const byName = (items: CaseCell['applications']) =>
    new Map(items.map((it) => [it.name, it.downtimeMs ?? repairMs]));
  const [ofVms, ofApplications] = [byName([...frozen, ...machines]), byName(applications)];
  const downtimeOf = (member: MemberId): SimMs => {
    if (Object.hasOwn(world.guestClusters, member))
      return ofApplications.get(world.guestClusters[member].name) ?? 0;
    const vm = Object.hasOwn(world.servers, member) ? world.servers[member].vm : member;
    return vm && Object.hasOwn(world.vms, vm) ? (ofVms.get(world.vms[vm].name) ?? 0) : 0;
  };
  const downtimes = new Map<string, SimMs>();
  for (const service of inDependencyOrder(listedIn(world))) {
    const parts = partsOf(service).filter(({ length }) => length > 0);
    const own = parts.map((part) => (service.split ? Math.max : Math.min)(...part.map(downtimeOf)));
    const needed = service.needs.map(({ service: name, holdsMs, recoversMs }) => {
      const ms = downtimes.get(name) ?? 0;
      return ms > holdsMs ? ms + recoversMs : 0;
    });
    downtimes.set(service.name, Math.max(0, ...own, ...needed));
  }
  return Array.from(downtimes, ([name, downtimeMs]) => ({
    name,
    downtimeMs,
    lostWorkMs: failover && downtimeMs >= failover.afterMs ? failover.workLostMs : 0,
  }));
};

/** The assumed times of a case: the wait for the failed part, and for the decision to fail over. */
type Waits = { repair: FigureName; reaction: FigureName };

/** A service that is back before the repair has another cause than the worst machine. */
const soonerBack = (
  whole: FailureOutcome,
  downtimeMs: SimMs,
  { reaction }: Waits,
): Partial<FailureOutcome> => {
  const { failover, recovery } = whole.shown!.cell;
  const plain = { note: null, keepsData: undefined };
  if (failover && downtimeMs >= failover.afterMs)
    return { ...plain, assumed: [reaction], cause: 'the failover is manual' };
  return recovery && downtimeMs > 0
    ? { ...plain, assumed: ['firstRestoreHours'], cause: 'they must be restored' }
    : { ...plain, assumed: [], cause: 'they have to restart' };
};

/** For users to connect again. */
const RECONNECT_MS = 10 * MINUTE;

/** Returns the name of the equipment with whose replacement a service is back. */
const awaitedEquipment = (world: World, service: string, downtimeMs: SimMs | null): string | undefined =>
  Object.values(world.servers).find(({ name, equipment }) => {
    if (!equipment || equipment.outside || !downtimeMs) return false;
    const laterMs = downtimeMs - recoveryMsOf(equipment);
    const isDeciding = laterMs >= 0 && laterMs <= Math.min(RECONNECT_MS, downtimeMs / 10);
    return isDeciding && equipmentNeededIn(world).get(service)!.includes(name);
  })?.name;

/** Without a copy, or without a known result, a service has the outcome of the worst machine. */
const outcomeOf = (whole: FailureOutcome, { downtimeMs, lostWorkMs }: RecoveredItem): FailureOutcome => {
  const { lacksStore, ...known } = whole;
  const needsStore = lacksStore && (downtimeMs ?? Infinity) >= lacksStore.replaceMs;
  if (needsStore || (downtimeMs === null && lostWorkMs !== null)) return { ...whole, downtimeMs: null };
  if (downtimeMs === null || lostWorkMs === null) return whole;
  const isOfOthers = whole.downtimeMs === NO_WAY_BACK || whole.downtimeMs === null;
  return {
    ...known,
    downtimeMs,
    lostWorkMs,
    ...(isOfOthers && { note: null, cause: 'they must be rebuilt' }),
  };
};

/** Adds the services to the outcome of a case. After a disaster, they are those of the recovery plan, as in Continuity. */
export const byService = (world: World, whole: FailureOutcome, waits: Waits): FailureOutcome => {
  if (!world.services || whole.kind === 'patching') return whole;
  const { cell, failure } = whole.shown!;
  const isUnplayed = failure.kind === 'drive' && !cell.recovery && whole.assumed.length > 0;
  if (whole.overload || cell.failover?.missingDisks || isUnplayed) return forAllServices(world, whole);
  const repairMs = figureMs(figuresIn(world), waits.repair);
  const items = new Map(
    (cell.recovery?.services ?? untilRepaired(world, cell, repairMs)).map((it) => [it.name, it]),
  );
  return withEach(world, whole, (name) => {
    const outcome = outcomeOf(whole, items.get(name)!);
    const { downtimeMs } = outcome;
    const replaced = cell.recovery && failure.kind === 'site' && awaitedEquipment(world, name, downtimeMs);
    if (replaced) return { ...outcome, note: null, cause: `${replaced} must be replaced` };
    return downtimeMs !== null && downtimeMs < repairMs
      ? { ...outcome, ...soonerBack(whole, downtimeMs, waits) }
      : outcome;
  });
};

/** Like `byService`, for a disaster that has no case in Risks. */
export const byRecoveredService = (
  world: World,
  whole: FailureOutcome,
  { services }: DisasterRecovery,
): FailureOutcome => {
  const items = new Map(services.map((it) => [it.name, it]));
  return withEach(world, whole, (name) => outcomeOf(whole, items.get(name)!));
};
