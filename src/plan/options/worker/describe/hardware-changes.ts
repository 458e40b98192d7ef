/** The changes of an option's platform, hosts, storage and sites. */
import type { OptionSketch, SketchHost, OptionChange } from '../../model/option.ts';
import { formatQuantity, formatCount, formatMB } from '../../../../lib/format/format.ts';
import type { OptionContext } from './context.ts';
import { renewalOf } from '../../../bill/worker/vmware.ts';
import { vCentersIn } from '../../../../simulation/replay/setup/platform.ts';
import { listed, capitalizeFirst } from '../../../../simulation/domain/text/listed.ts';
import { amountText } from '../../../../simulation/domain/business-figures/amount-text.ts';
import { sumOf } from '../../../../lib/format/numbers.ts';
import { storesOf } from '../../../../simulation/domain/backup/stores.ts';
import { isStoreOf } from '../../../../simulation/domain/backup/store-kinds.ts';
import { devicesOf } from '../../../../simulation/domain/business-figures/designs.ts';
import { mainSiteOf } from '../../../../simulation/what-if/changes/backups.ts';
import { same } from '../../../../lib/same.ts';
import type { Scenario } from '../../../../simulation/domain/scenario.ts';

const namesOf = (parts: readonly { name: string }[]): string[] => parts.map(({ name }) => name);

export const inSiteText = (name: string | undefined, { sites }: OptionSketch): string =>
  name && sites.length > 1 ? ` in ${name}` : '';

const hostsText = (hosts: readonly SketchHost[], noun: string): string => {
  const sizes = new Set(hosts.map(({ size }) => size));
  const count = hosts.length > 1 ? formatQuantity(hosts.length, noun) : `a ${noun}`;
  return sizes.size === 1 ? `${count}${hosts.length > 1 ? ', each' : ''} with ${hosts[0].size}` : count;
};

const ofPlatform = ({ moves, kept, setup, today, baseline }: OptionContext): OptionChange[] => {
  if (!moves) return [];
  const [{ perYear, isQuoted }, gone] = [renewalOf(baseline), vCentersIn(today)];
  const where =
    kept.size === 0
      ? ' on new hosts'
      : kept.size === Math.min(setup.hosts.length, today.hosts.length)
        ? ' on the same hosts'
        : '';
  return [
    {
      title: `Move to Hyper-V${where}${gone.length > 0 ? `, without ${listed(gone)}` : ''}`,
      reason: `Ends the VMware renewal of ${isQuoted ? '' : 'about '}${amountText(perYear, baseline.pricing.money.currency)} a year.`,
      parts: [],
      short: 'Hyper-V',
    },
  ];
};

const whyHosts = ({ setup, kept, baseline }: OptionContext): string => {
  if (kept.size > 0)
    return baseline.writtenOff.size > 0
      ? 'The hosts that must go are replaced.'
      : 'All machines find room if a host fails.';
  return setup.clusters.length > 0
    ? 'A cluster restarts the machines of a failed host.'
    : 'The machines need no more to run.';
};

const ofMainHosts = (
  context: OptionContext,
  sketch: OptionSketch,
  hosts: readonly SketchHost[],
): OptionChange[] => {
  const bought = hosts.filter(({ isNew }) => isNew);
  const short =
    context.kept.size > 0
      ? formatQuantity(bought.length, 'more host')
      : formatQuantity(bought.length, context.owned ? 'new host' : 'host');
  const away = sketch.sites.slice(1).find((it) => it.hosts.some((host) => bought.includes(host)));
  const reason = away ? `The cluster can run on in ${away.name} after a fire.` : whyHosts(context);
  return bought.length > 0
    ? [{ title: `Buy ${hostsText(bought, 'host')}`, reason, parts: namesOf(bought), short, phrase: short }]
    : [];
};

const ofMemory = (hosts: readonly SketchHost[]): OptionChange[] => {
  const grown = hosts.filter(({ addedGB }) => addedGB > 0);
  if (grown.length === 0) return [];
  const isEven = grown.every(({ addedGB }) => addedGB === grown[0].addedGB);
  const which = grown.length === 1 ? grown[0].name : `each of ${formatQuantity(grown.length, 'host')}`;
  return [
    {
      title: isEven
        ? `Add ${formatCount(grown[0].addedGB)} GB to ${which}`
        : `Add ${formatCount(sumOf(grown, (it) => it.addedGB))} GB across ${formatQuantity(grown.length, 'host')}`,
      reason: grown.some(({ machines }) => machines > 0)
        ? 'All machines find room if a host fails.'
        : 'The replicas find room to run.',
      parts: namesOf(grown),
      short: 'memory',
      phrase: 'more memory',
    },
  ];
};

const ofStorage = (context: OptionContext, sketch: OptionSketch): OptionChange[] =>
  sketch.sites.flatMap(({ name: site, stores }) =>
    stores.flatMap(({ name, kind, isNew }): OptionChange | [] => {
      if (!isNew || (kind !== 'array' && kind !== 'pool')) return [];
      const { capacityMB, holds } = context.design.arrays.find((it) => it.name === name)!;
      if (kind === 'pool')
        return {
          title: 'Mirror the drives between the hosts',
          reason: 'The cluster needs no array.',
          parts: [name],
          short: 'mirrored drives',
        };
      const reason =
        holds === 'copies'
          ? 'It has a copy of every write.'
          : 'Every host can reach the disks of every machine.';
      return {
        title: `Buy an array for ${formatMB(capacityMB)}${inSiteText(site, sketch)}`,
        reason,
        parts: [name],
        short: 'array',
      };
    }),
  );

const ofReplicas = ({ setup, today, owned }: OptionContext, sketch: OptionSketch): OptionChange[] => {
  const had = new Set(owned && today.vms.map(({ name, replica }) => `${name} ${replica?.to}`));
  const running = setup.vms.filter(({ state }) => state === 'running').length;
  const added = Map.groupBy(
    setup.vms.filter(({ name, replica }) => replica && !had.has(`${name} ${replica.to}`)),
    ({ replica }) => replica!.to,
  );
  return sketch.sites.flatMap((site, i) => {
    const hosts = site.hosts.filter(({ name }) => added.has(name));
    if (hosts.length === 0) return [];
    const [count, bought] = [
      sumOf(hosts, ({ name }) => added.get(name)!.length),
      hosts.filter(({ isNew, machines }) => isNew && machines === 0),
    ];
    const [machines, where] = [
      count === setup.vms.length && count > 1
        ? `All ${formatCount(count)} machines`
        : capitalizeFirst(formatQuantity(count, 'machine')),
      inSiteText(site.name, sketch),
    ];
    return {
      title:
        bought.length > 0
          ? `Add ${hostsText(bought, i > 0 ? 'replica host' : 'standby host')}${i > 0 ? `,${where}` : ''}${count < running ? `, for ${count} of ${running} machines` : ''}`
          : `Replicate ${formatQuantity(count, 'machine')} to ${listed(namesOf(hosts))}`,
      reason: `${machines} can run without the main storage${i > 0 ? ` or ${sketch.sites[0].name}` : ''}.`,
      parts: namesOf(hosts),
      short: i > 0 ? 'replica off site' : 'standby',
      phrase: i > 0 ? `a replica${where}` : 'a standby host',
    };
  });
};

/** Owned hosts that leave their cluster or their site. */
const ofMovedHosts = ({ setup, today, kept }: OptionContext, sketch: OptionSketch): OptionChange[] =>
  sketch.sites.flatMap(({ name: site, hosts }, i) => {
    const clusterOf = ({ clusters }: Scenario, host: string) =>
      clusters.find(({ nodes }) => nodes.includes(host));
    const owned = namesOf(hosts).filter((it) => kept.has(it));
    const moved = owned.filter(
      (it) => (kept.get(it)!.site ?? mainSiteOf(today) ?? sketch.sites[0].name) !== site,
    );
    const freed =
      setup.clusters.length > 0 ? owned.filter((it) => clusterOf(today, it) && !clusterOf(setup, it)) : [];
    const parts = [...new Set([...freed, ...moved])];
    const steps = [
      ...(freed.length > 0 ? [`take ${listed(freed)} out of the cluster`] : []),
      ...(moved.length > 0
        ? [`move ${same(moved, freed) && moved.length === 1 ? 'it' : listed(moved)} to ${site}`]
        : []),
    ];
    const reason =
      moved.length > 0 && i > 0
        ? 'A fire leaves hosts to run on.'
        : 'The other hosts have room for all machines.';
    return parts.length > 0 ? { title: capitalizeFirst(steps.join(', and ')), reason, parts } : [];
  });

const ofDomainControllers = (
  { design, owned, setup, today }: OptionContext,
  sketch: OptionSketch,
): OptionChange[] =>
  (owned && design.outside > owned.outside ? (setup.servers ?? []) : [])
    .filter(({ name }) => !today.servers?.some((it) => it.name === name))
    .map(({ site }) => ({
      title: `Add a domain controller${inSiteText(site, sketch)}`,
      reason: 'Hosts and users can sign in while the other ones are down.',
      parts: [],
    }));

const ofSites = ({ setup, today, owned, baseline }: OptionContext): OptionChange[] =>
  (setup.sites ?? [])
    .filter(({ name }) => name !== mainSiteOf(setup))
    .flatMap(({ name }) =>
      (owned && today.sites?.some((it) => it.name === name)) ||
      baseline.ownSites.has(name) ||
      setup.hosts.every(({ site }) => site !== name)
        ? []
        : { title: `Rent a further site, ${name}`, reason: 'A fire leaves hosts to run on.', parts: [] },
    );

const ofRetired = ({ owned, reused, today, setup, baseline }: OptionContext): OptionChange[] => {
  if (!owned || baseline.isProposed) return [];
  const stores = storesOf(today).filter((it) => !isStoreOf(setup, it));
  const hosts = today.hosts.filter(({ name }) => !reused.hosts.includes(name));
  const arrays = devicesOf(owned).flatMap(({ name }) => (name && !reused.arrays.includes(name) ? name : []));
  const names = [
    ...namesOf(hosts),
    ...arrays,
    ...stores.map(({ name }) =>
      storesOf(setup).some((it) => it.name === name) ? `the present ${name}` : name,
    ),
  ];
  const isOld = hosts.some(({ name }) => baseline.writtenOff.has(name));
  return names.length > 0
    ? [
        {
          title: `Retire ${listed(names, 5)}`,
          reason: isOld
            ? 'No suggestion keeps a host that is too old, or of unknown size.'
            : 'That saves their upkeep.',
          parts: [],
          ...(hosts.length > 0 &&
            reused.hosts.length > 0 && { short: `${formatQuantity(hosts.length, 'host')} less` }),
        },
      ]
    : [];
};

/** `retired` comes last in the list of changes. */
export const hardwareChangesOf = (context: OptionContext, sketch: OptionSketch) => {
  const hosts = sketch.sites.flatMap((it) => it.hosts);
  const main = hosts.filter(({ machines, replicas }) => machines > 0 || replicas === 0);
  return {
    added: [
      ...ofPlatform(context),
      ...ofMainHosts(context, sketch, main),
      ...ofMemory(hosts),
      ...ofStorage(context, sketch),
      ...ofSites(context),
      ...ofMovedHosts(context, sketch),
      ...ofReplicas(context, sketch),
      ...ofDomainControllers(context, sketch),
    ],
    retired: ofRetired(context),
  };
};
