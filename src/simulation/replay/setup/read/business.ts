/** Reads the services and the cost figures. */
import type { OwnMoney } from '../../../domain/business-figures/money.ts';
import type { Service } from '../../../domain/services/service.ts';
import { listsOf, type ScenarioService } from '../../../domain/services/settings.ts';
import { presentServices } from '../../../engine/business/services/defined.ts';
import { numberOf, type World } from '../../../engine/kernel/world.ts';
import { copied } from '../fields/field.ts';
import { SERVICE_FIELDS } from '../fields/world.ts';
import { nameIn, type Row, type Rows } from './source.ts';

/** The virtual machines of the setup, by id. */
type Machines = Record<string, { name: string }>;

const namesIn = (table: Machines, ids: readonly string[]): string[] =>
  ids.toSorted((a, b) => numberOf(a) - numberOf(b)).flatMap((id) => nameIn(table, id) ?? []);

const namedLists = (world: World, members: readonly string[], machines: Machines) => {
  const ids = listsOf(members);
  return {
    vms: namesIn(machines, ids.vms),
    guestClusters: namesIn(world.guestClusters, ids.guestClusters),
    servers: namesIn(world.servers, ids.servers),
  };
};

const readService = (world: World, service: Service, machines: Machines): Row<ScenarioService> => {
  const lists = namedLists(world, service.machines, machines);
  const isEmpty = Object.values(lists).every(({ length }) => length === 0);
  const parts = service.parts
    ?.map((part) => Object.values(namedLists(world, part, machines)).flat())
    .filter(({ length }) => length > 0);
  return {
    ...copied(service, SERVICE_FIELDS),
    ...lists,
    parts: isEmpty ? undefined : parts,
    hasNoMachines: isEmpty || undefined,
  };
};

/** Services that follow from the roles of the machines are left out. */
export const readServices = (world: World, machines: Machines): Rows =>
  new Map(
    (world.services ? presentServices(world) : []).map((it) => [it.name, readService(world, it, machines)]),
  );

export const readMoney = ({ money }: World, machines: Machines): OwnMoney | undefined => {
  if (!money?.perHour) return money;
  const { perHour, ...figures } = money;
  // An amount for a machine that a timed action has yet to create is kept under its name.
  const amounts = Object.entries(perHour).flatMap(([key, amount]) => {
    const name = key.startsWith('vm:') ? nameIn(machines, key) : key;
    return name === undefined ? [] : [[name, amount] as const];
  });
  return amounts.length > 0 ? { ...figures, perHour: Object.fromEntries(amounts) } : figures;
};
