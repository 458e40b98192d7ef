import { names, note, onceForSite, seen, verb, type Look, type Site } from './site.ts';
import { allWhere } from '../../kernel/small-tables.ts';

export type Machine = Site['world']['vms'][string];

/** The highly available virtual machines of the cluster. */
export const vmsOf = onceForSite(({ world, cluster }): Machine[] => {
  const groups = new Set<string | null>(cluster.groups);
  return allWhere(world.vms, ({ group }) => groups.has(group));
});

export const integrationComponents: Look = (site) => {
  const without = vmsOf(site).filter(({ integrationServices }) => !integrationServices);
  return seen(
    'All virtual machines have integration components.',
    without.length === 0
      ? []
      : [
          note(
            without,
            `${names(without)} ${verb(without, 'has', 'have')} no integration components.`,
            'Install them on the Integration tab of the virtual machine while it is off.',
          ),
        ],
  );
};
