/**
 * The actions that add, change and remove a service. After the first such action, services are not derived from roles
 * any more.
 */
import type { ActionArgs } from '../../../domain/actions.ts';
import type { ServiceAction } from '../../../domain/actions/business.ts';
import type { ServerId } from '../../../domain/ids.ts';
import { nameKey } from '../../../domain/names.ts';
import { cycleThrough, dependenciesOf } from '../../../domain/services/dependency-order.ts';
import { withMachines } from '../../../domain/services/parts.ts';
import type { MemberId, Service } from '../../../domain/services/service.ts';
import { listsOf, SERVICE_LIMITS, DEFAULT_SERVICE } from '../../../domain/services/settings.ts';
import { same } from '../../../../lib/same.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import type { World } from '../../kernel/world.ts';
import {
  checkInOrder,
  checkRange,
  refuse,
  type CheckResult,
  type CommandRules,
} from '../../checks/command-rule.ts';
import { clusteredAt, lifeIn, editableServices, servicesIn } from './defined.ts';
import { SERVICE_COMMANDS } from '../../../domain/business-figures/figure-commands.ts';
import { OWN_TARGET_NAMES } from '../../../domain/targets/own-targets.ts';

type Change = Omit<ActionArgs['changeService'], 'service'>;

const UNKNOWN = {
  vms: 'unknown-vm',
  guestClusters: 'unknown-guest-cluster',
  servers: 'unknown-server',
} as const;
const LISTS = Object.keys(UNKNOWN) as (keyof typeof UNKNOWN)[];

const checkMachines = (world: ReadWorld, change: Change, { name, machines }: Service): CheckResult => {
  for (const list of LISTS) {
    const id = change[list]?.find((it) => !Object.hasOwn(world[list], it));
    if (id !== undefined) return refuse(UNKNOWN[list], list, { id });
  }
  const isSpecified = machines.length === 0 || LISTS.some((list) => change[list]);
  const isEmpty = machines.every((id) => LISTS.every((list) => !Object.hasOwn(world[list], id)));
  return isSpecified && isEmpty ? refuse('service-without-machines', 'vms', { service: name }) : null;
};

const checkDependencies = (service: Service, others: readonly Service[]): CheckResult => {
  const named = dependenciesOf(service);
  const fieldOf = (name: string) => (service.uses.includes(name) ? 'uses' : 'needs');
  const circle = cycleThrough(service.name, [service, ...others]);
  if (circle) return refuse('circle-of-services', fieldOf(circle[1]), { circle: circle.join(' → ') });
  const id = named.find((name) => !others.some((other) => other.name === name));
  if (id !== undefined) return refuse('unknown-service', fieldOf(id), { id });
  const twice = named.find((name, i) => named.indexOf(name) < i);
  return twice === undefined ? null : refuse('dependency-twice', fieldOf(twice), { service: twice });
};

const checkService = (
  world: ReadWorld,
  change: Change,
  service: Service,
  others: readonly Service[],
): CheckResult => {
  const namesake = others.find(({ name }) => nameKey(name) === nameKey(service.name));
  const waits = service.needs.flatMap(({ holdsMs, recoversMs }) => [holdsMs, recoversMs]);
  return checkInOrder(
    () => (namesake ? refuse('service-name-taken', 'name', { service: namesake.name }) : null),
    () => checkMachines(world, change, service),
    () => checkDependencies(service, others),
    () => checkRange('users', 'The number of users', service.users, [0, SERVICE_LIMITS.users]),
    () => checkRange('workLostPercent', 'The percentage of lost work', service.workLostPercent, [0, 100]),
    () => checkRange('salesLostPercent', 'The percentage of lost sales', service.salesLostPercent, [0, 100]),
    ...OWN_TARGET_NAMES.map(
      (name) => () =>
        checkRange(name, 'A target in minutes', Math.ceil(service[name] ?? 0), [
          0,
          SERVICE_LIMITS.targetMinutes,
        ]),
    ),
    ...waits.map((ms) => () => checkRange('needs', 'A time in milliseconds', ms, [0, SERVICE_LIMITS.waitMs])),
  );
};

/**
 * Returns the changed service. A deleted or clustered machine stays a member, because its outages still count. The
 * service begins no earlier than its first machine.
 */
const changed = (world: ReadWorld, before: Service, change: Change): Service => {
  const { from: began = 0, ...service } = before;
  const { vms, guestClusters, servers, ...rest } = change;
  const present = listsOf(service.machines);
  const deleted = present.vms.filter(
    (id) => Object.hasOwn(world.removed, id) || clusteredAt(world, id) !== undefined,
  );
  const lists = [
    vms ?? present.vms,
    deleted,
    guestClusters ?? present.guestClusters,
    servers ?? present.servers,
  ];
  const machines = [...new Set<MemberId>(lists.flat())];
  const born = machines.reduce((first, id) => Math.min(first, lifeIn(world, id)?.from ?? first), world.now);
  const from = Math.max(began, born);
  const input = Object.fromEntries(Object.entries(rest).filter(([, value]) => (value ?? null) !== null));
  for (const name of OWN_TARGET_NAMES) if (rest[name] === null) delete service[name];
  const isEquipment = (id: MemberId) =>
    (world.servers as Partial<ReadWorld['servers']>)[id as ServerId]?.equipment !== undefined;
  // Added equipment replaces no machine, so it becomes a part of its own (R-2115).
  if (machines.length > 1 && machines.some((id) => isEquipment(id) && !service.machines.includes(id))) {
    service.machines = machines.filter((id) => !isEquipment(id) || before.machines.includes(id));
    service.parts = withMachines(before, service.machines).parts ?? [service.machines];
  }
  const edited = withMachines({ ...service, ...input, ...(from > 0 && { from }) }, machines);
  // Leaving out a deleted machine is the only way to say that the service no longer needs it.
  const parts = vms && edited.parts?.filter((part) => !part.every((id) => Object.hasOwn(world.removed, id)));
  return parts?.length ? { ...edited, parts } : edited;
};

const withRenamed = (service: Service, from: string, to: string): Service => ({
  ...service,
  ...(service.name === from && service.until !== undefined && { name: to }),
  needs: service.needs.map((it) => (it.service === from ? { ...it, service: to } : it)),
  uses: service.uses.map((name) => (name === from ? to : name)),
});

/** Renames a removed service when another takes its name. Its outages remain, under a name marked as removed. */
const freeing = (services: readonly Service[], name: string): Service[] => {
  const isTaken = (it: string) => services.some((service) => service.name === it);
  if (!services.some((it) => it.name === name && it.until !== undefined)) return [...services];
  let former = `${name} (removed)`;
  for (let number = 2; isTaken(former); number += 1) former = `${name} (removed, ${number})`;
  return services.map((it) => withRenamed(it, name, former));
};

const saveServices = (ctx: Ctx, command: string, subject: string, services: Service[]) => {
  (ctx.world as World).services = services;
  ctx.emit('ordered', {}, { data: { command, subject } });
  return { ok: true, value: { at: ctx.world.now } } as const;
};

const unknown = (id: string) => refuse('unknown-service', 'service', { id });

export const serviceActions: Pick<CommandRules, ServiceAction> = {
  addService: (ctx, change) => {
    const others = editableServices(ctx.world);
    // The service starts now, so that it does not appear in past incidents.
    const blank = { name: change.name, machines: [], ...DEFAULT_SERVICE, from: ctx.world.now };
    const service = changed(ctx.world, blank, change);
    const refusal =
      others.length >= SERVICE_LIMITS.services
        ? refuse('too-many-services', 'name', { most: SERVICE_LIMITS.services })
        : checkService(ctx.world, change, service, others);
    if (refusal) return refusal;
    return saveServices(ctx, SERVICE_COMMANDS.addService, service.name, [
      ...freeing(servicesIn(ctx.world), service.name),
      service,
    ]);
  },
  changeService: (ctx, { service: name, ...change }) => {
    const present = editableServices(ctx.world);
    const before = present.find((it) => it.name === name);
    if (!before) return unknown(name);
    const service = withRenamed(changed(ctx.world, before, change), name, change.name ?? name);
    const others = present.filter((it) => it !== before).map((it) => withRenamed(it, name, service.name));
    const refusal = same(service, changed(ctx.world, before, {}))
      ? refuse('nothing-to-change', 'name', { what: name })
      : checkService(ctx.world, change, service, others);
    if (refusal) return refusal;
    const all = freeing(servicesIn(ctx.world), service.name).map((it) =>
      it.name === name ? service : withRenamed(it, name, service.name),
    );
    const saved = saveServices(ctx, SERVICE_COMMANDS.changeService, service.name, all);
    const world = ctx.world as World;
    world.tests &&= world.tests.map((it) => (it.service === name ? { ...it, service: service.name } : it));
    return saved;
  },
  removeService: (ctx, { service: name }) => {
    const present = editableServices(ctx.world);
    if (!present.some((it) => it.name === name)) return unknown(name);
    const dependent = present.find((it) => dependenciesOf(it).includes(name));
    if (dependent)
      return refuse('service-is-needed', 'service', {
        service: name,
        by: dependent.name,
      });
    // The service is only ended, so that it stays in its past incidents.
    const { now: until } = ctx.world;
    const all = servicesIn(ctx.world).map((it) => (it.name === name ? { ...it, until } : it));
    return saveServices(ctx, SERVICE_COMMANDS.removeService, name, all);
  },
};
