/** The failover settings that a virtual machine takes along into its new group. */
import type { CauseId, VmId } from '../../../domain/ids.ts';
import type { Group, Resource } from '../../../domain/records/groups.ts';
import { awaitWindow } from '../../cluster/groups/failback-window.ts';
import type { Ctx, ReadWorld } from '../../kernel/context.ts';
import { copy } from '../../kernel/copy.ts';
import type { World } from '../../kernel/world.ts';

type Settings = { group: Group; resources: Resource[] };

/** Copies a virtual machine's group and its own two resources; null if it is not highly available. */
export const roleSettingsOf = (world: ReadWorld, id: VmId): Settings | null => {
  const { group } = world.vms[id];
  if (group === null) return null;
  const { groups, resources } = world as World;
  const own = groups[group].resources.map((it) => resources[it]).filter(({ vm }) => vm === id);
  return copy({ group: groups[group], resources: own });
};

export const PRESERVED_SETTINGS = [
  'antiAffinity',
  'failoverThreshold',
  'failoverPeriodMs',
  'persistent',
  'autoStart',
  'autoFailback',
  'failbackWindow',
] as const satisfies readonly (keyof Group)[];

/** Applies the copied settings to the new group. Node lists are kept only within the same cluster. */
export const applySettings = (ctx: Ctx, id: VmId, before: Settings, cause: CauseId): void => {
  const group = ctx.edit('groups', ctx.world.vms[id].group!);
  const stays = group.cluster === before.group.cluster;
  Object.assign(group, Object.fromEntries(PRESERVED_SETTINGS.map((name) => [name, before.group[name]])));
  if (stays) group.preferredOwners = before.group.preferredOwners;
  if (stays && before.group.role) group.role = before.group.role;
  for (const { type, policies, possibleOwners } of before.resources) {
    const resource = group.resources.find((it) => ctx.world.resources[it].type === type)!;
    Object.assign(ctx.edit('resources', resource), { policies }, stays && { possibleOwners });
  }
  awaitWindow(ctx, group, cause);
};
