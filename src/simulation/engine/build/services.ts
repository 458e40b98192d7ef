import type { MemberId, Service } from '../../domain/services/service.ts';
import type { ScenarioService } from '../../domain/services/settings.ts';
import type { World } from '../kernel/world.ts';

/** Returns a function that finds the ids of names, in the order of the table. */
const idsIn = <Id>(table: Record<string, { id: Id; name: string }>) => {
  const byName = new Map(Object.values(table).map(({ id, name }, index) => [name, { id, index }]));
  return (names: readonly string[]): Id[] =>
    [...new Set(names)]
      .flatMap((name) => byName.get(name) ?? [])
      .sort((a, b) => a.index - b.index)
      .map(({ id }) => id);
};

export const servicesByIds = (world: World, services: readonly ScenarioService[]): Service[] => {
  const ids = {
    vms: idsIn(world.vms),
    guestClusters: idsIn(world.guestClusters),
    servers: idsIn(world.servers),
  };
  return services.map(
    ({
      vms,
      guestClusters,
      servers,
      parts,
      assumed: _assumed,
      hasNoMachines: _hasNoMachines,
      ...service
    }) => {
      const membersAmong = (part?: readonly string[]): MemberId[] => {
        const inPart = new Set(part);
        const among = (names: readonly string[]) => (part ? names.filter((name) => inPart.has(name)) : names);
        return [
          ...ids.vms(among(vms)),
          ...ids.guestClusters(among(guestClusters)),
          ...ids.servers(among(servers)),
        ];
      };
      return { ...service, machines: membersAmong(), ...(parts && { parts: parts.map(membersAmong) }) };
    },
  );
};
