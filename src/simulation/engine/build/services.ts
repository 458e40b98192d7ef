import type { MemberId, Service } from '../../domain/services/service.ts';
import type { ScenarioService } from '../../domain/services/settings.ts';
import type { World } from '../kernel/world.ts';

const idsOf = <Id>(table: Record<string, { id: Id; name: string }>, names: readonly string[]): Id[] => {
  const wanted = new Set(names);
  return Object.values(table).flatMap(({ id, name }) => (wanted.has(name) ? [id] : []));
};

export const serviceByIds = (
  world: World,
  {
    vms,
    guestClusters,
    servers,
    parts,
    assumed: _assumed,
    hasNoMachines: _hasNoMachines,
    ...service
  }: ScenarioService,
): Service => {
  const membersAmong = (part?: readonly string[]): MemberId[] => {
    const inPart = new Set(part);
    const among = (names: readonly string[]) => (part ? names.filter((name) => inPart.has(name)) : names);
    return [
      ...idsOf(world.vms, among(vms)),
      ...idsOf(world.guestClusters, among(guestClusters)),
      ...idsOf(world.servers, among(servers)),
    ];
  };
  return { ...service, machines: membersAmong(), ...(parts && { parts: parts.map(membersAmong) }) };
};
