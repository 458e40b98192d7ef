import { names, note, seen, verb, type Look, type Site } from './site.ts';

export type Machine = Site['world']['vms'][string];

/** The highly available virtual machines of the cluster. */
export const vmsOf = ({ world, cluster }: Site): Machine[] =>
  Object.values(world.vms).filter(
    ({ group }) => group !== null && world.groups[group].cluster === cluster.id,
  );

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
