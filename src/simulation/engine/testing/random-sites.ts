/** Random datacenters with two sites, and random actions on sites. */
import type { ActionArgs } from '../../domain/actions.ts';
import type { SiteJob } from '../../domain/actions/sites.ts';
import { REPLICATION_KINDS } from '../../domain/array-replication/replication.ts';
import type { Scenario } from '../../domain/scenario.ts';
import type { CommandName } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import { whyApart } from '../hardware/array-pair.ts';
import type { Dice } from './dice.ts';

/** Moves the last nodes to a second site. Their virtual machines stay in the first site, with the array. */
export const addSecondSite = (scenario: Scenario, dice: Dice): void => {
  const { hosts, arrays, clusters, vms } = scenario;
  const [cluster] = clusters;
  if (arrays.length > 1 || arrays[0].luns.some(({ kind }) => kind !== undefined && kind !== 'plain')) return;
  const far = cluster.nodes.slice(Math.ceil(cluster.nodes.length / 2));
  const near = hosts.find(({ name }) => name === cluster.nodes[0])!;
  const hasOwnSubnet = dice.roll() < 0.4;
  for (const host of hosts) {
    host.site = far.includes(host.name) ? 'B' : 'A';
    for (const nic of host.nics)
      if (host.site === 'B' && hasOwnSubnet && nic.purpose === 'guest') nic.subnet = '10.1.20.0/24';
  }
  near.ramMB *= 1 + far.length;
  for (const vm of vms.filter(({ on }) => far.includes(on)))
    Object.assign(vm, { on: near.name, possibleOwners: [] });
  const witnessIn = dice.pick(['A', 'C', 'C', null]);
  Object.assign(cluster, {
    witness: null,
    quorumModel: witnessIn ? 'NFSM' : 'NM',
    share: witnessIn && 'FS1 Witness',
  });
  scenario.sites = ['A', 'B', 'C'].map((name) => ({ name, fileServers: name === witnessIn ? ['FS1'] : [] }));
  scenario.siteLinks = [{ name: 'A-B', between: ['A', 'B'], mbits: dice.pick([10, 155, 10_000]), km: 50 }];
  arrays.push({ ...arrays[0], name: 'COPY', site: 'B', luns: [] });
  arrays[0].site = 'A';
  arrays[0].replication = { to: 'COPY', kind: dice.pick(REPLICATION_KINDS), intervalMinutes: 15 };
  for (const server of scenario.servers ?? []) if (server.vm === null) server.site = dice.pick(['A', 'B']);
};

type ActionGenerators = {
  [N in SiteJob]: (engine: Engine, dice: Dice) => { name: N; args: ActionArgs[N] } | null;
};

export const SITE_GENERATORS: ActionGenerators = {
  addSite: ({ world }, dice) => {
    const clusters = Object.values(world.clusters);
    if (clusters.length === 0) return null;
    return {
      name: 'addSite',
      args: {
        cluster: dice.pick(clusters).id,
        name: 'Far',
        firstSite: 'Near',
        hosts: dice.pick([null, 1, 2]),
        replication: dice.pick(REPLICATION_KINDS),
        mbits: dice.pick([155, 100_000]),
        km: 50,
      },
    };
  },
  failOverSite: ({ world }, dice) => {
    const source = Object.values(world.arrays).find(({ replication }) => replication !== null);
    if (source === undefined) return null;
    const sites = Object.values(world.sites).map(({ id }) => id);
    return {
      name: 'failOverSite',
      args: {
        site: dice.roll() < 0.9 ? source.site! : dice.pick(sites),
        to: dice.roll() < 0.9 ? null : dice.pick(sites),
        forced: dice.roll() < 0.85 === (whyApart(world, source.id) !== null),
        updateDns: dice.roll() < 0.5,
      },
    };
  },
  updateSiteAddresses: ({ world }, dice) => {
    const sites = Object.values(world.sites).slice(0, 2);
    return sites.length === 0 ? null : { name: 'updateSiteAddresses', args: { site: dice.pick(sites).id } };
  },
};

/** Favors the actions of site failover and failback, which would seldom come in the right order by chance. */
export const likelyAtSites = ({ world }: Engine, dice: Dice): CommandName | null =>
  Object.keys(world.sites).length > 0 && dice.roll() < 0.3
    ? dice.pick(['failOverSite', 'failOverSite', 'injectFault', 'resyncReplication'] as const)
    : null;
