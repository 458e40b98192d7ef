import type { Service } from '../../domain/services/service.ts';
import type { ScenarioService } from '../../domain/services/settings.ts';
import type { World } from '../kernel/world.ts';

const idsOf = <Id>(table: Record<string, { id: Id; name: string }>, names: readonly string[]): Id[] => {
  const wanted = new Set(names);
  return Object.values(table).flatMap(({ id, name }) => (wanted.has(name) ? [id] : []));
};

export const serviceByIds = (
  world: World,
  { vms, guestClusters, servers, ...service }: ScenarioService,
): Service => ({
  ...service,
  machines: [
    ...idsOf(world.vms, vms),
    ...idsOf(world.guestClusters, guestClusters),
    ...idsOf(world.servers, servers),
  ],
});
