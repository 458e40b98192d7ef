/** Random actions of a rolling upgrade. They have their own runs, so that the seeds of the others keep theirs. */
import type { ActionArgs } from '../../domain/actions.ts';
import type { UPGRADE_ACTIONS } from '../../domain/actions/upgrades.ts';
import { isAhead } from '../../domain/versions/cluster-os.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import type { Dice } from './dice.ts';

type Name = keyof typeof UPGRADE_ACTIONS;
type Generators = { [N in Name]: (engine: Engine, dice: Dice) => { name: N; args: ActionArgs[N] } };

const onCluster = ({ world }: Engine, dice: Dice) => ({
  cluster: dice.pick(Object.values(world.clusters))?.id ?? 'cluster:0',
});

/** Setup is mostly short, so that a run gets through whole rounds. */
const installing = (dice: Dice) => ({ installMinutes: dice.pick([1, 1, 2, 5, 60]) });

export const UPGRADE_GENERATORS: Generators = {
  upgradeHost: ({ world }, dice) => {
    const hosts = Object.values(world.hosts);
    const empty = hosts.filter(
      ({ vms, node }) => vms.length === 0 && (node === null || world.nodes[node]!.paused),
    );
    const { id: host } = dice.pick(empty.length > 0 && dice.roll() < 0.9 ? empty : hosts);
    return { name: 'upgradeHost', args: { host, ...installing(dice) } };
  },
  upgradeCluster: (engine, dice) => ({
    name: 'upgradeCluster',
    args: { ...onCluster(engine, dice), ...installing(dice) },
  }),
  updateFunctionalLevel: (engine, dice) => ({ name: 'updateFunctionalLevel', args: onCluster(engine, dice) }),
  updateStoragePool: (engine, dice) => ({ name: 'updateStoragePool', args: onCluster(engine, dice) }),
};

/** Returns an action that takes an upgrade further, by its job or by hand, or one that takes it back. */
export const upgradeStep = (engine: Engine, dice: Dice): Omit<JournalEntry, 'at'> => {
  const { hosts, nodes, clusters } = engine.world;
  const { id: host, node, cluster, power } = dice.pick(Object.values(hosts));
  const roll = dice.roll();
  if (roll < 0.3) return UPGRADE_GENERATORS.upgradeCluster(engine, dice);
  if (roll < 0.5) return UPGRADE_GENERATORS.updateFunctionalLevel(engine, dice);
  if (roll < 0.55) return UPGRADE_GENERATORS.updateStoragePool(engine, dice);
  if (roll < 0.7) return UPGRADE_GENERATORS.upgradeHost(engine, dice);
  if (cluster === null) return { name: 'addNode', args: { ...onCluster(engine, dice), host } };
  if (roll < 0.75) return { name: 'evictNode', args: { host } };
  const isUpgraded = isAhead(hosts[host]!, clusters[cluster]!) && power.kind === 'on';
  return { name: isUpgraded && nodes[node!]!.paused ? 'resumeNode' : 'evacuateNode', args: { host } };
};
