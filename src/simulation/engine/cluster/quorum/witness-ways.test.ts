/** Random histories of links, power and the directory, in clusters whose witness is a file share or in Azure. */
import { expect, it } from 'vitest';
import type { SimEventName } from '../../../domain/events.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { HostId } from '../../../domain/ids.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { checkInvariants } from '../../invariants.ts';
import type { World } from '../../kernel/world.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { diceOf, type Dice } from '../../testing/dice.ts';
import { checkPromises } from '../../../../testing/sweep/checks/promises.ts';

const [CLUSTER, PUBLIC] = ['cluster:1', 'network:1'] as const;
/** Its owner checks the witness every 5 s. */
const NOTICED_MS = 5 * SECOND;
const COUNTS: readonly SimEventName[] = ['witnessClaimed', 'witnessReady', 'witnessDefended'];

const clusterOf = (seed: string, dice: Dice) => {
  const os = dice.pick(['2008R2', '2012R2', '2016', '2025'] as const);
  const isCloud = (os === '2016' || os === '2025') && dice.roll() < 0.3;
  const nodes = dice.pick([2, 2, 3, 4]);
  return datacenter({ nodes, vmsPerNode: 1, os, seed, quorumModel: isCloud ? 'NCM' : 'NFSM' });
};

const act = (engine: Engine, dice: Dice): void => {
  const { hosts, faults } = engine.world;
  const [{ id: host }, active] = [dice.pick(Object.values(hosts)), Object.values(faults)];
  const fault = dice.pick<Fault>([
    { kind: 'nodePowerLoss', host },
    { kind: 'nodePowerLoss', host },
    { kind: 'nicFailure', host, network: PUBLIC, adapter: 'all' },
    { kind: 'networkDown', network: PUBLIC },
    { kind: 'dcDown', server: 'server:1' },
    { kind: 'dcDown', server: 'server:1' },
    { kind: 'partition', host },
  ]);
  if (dice.roll() < 0.1)
    for (const { id } of Object.values(hosts))
      engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: id } });
  else if (active.length > 0 && dice.roll() < 0.4) engine.order('healFault', { fault: dice.pick(active).id });
  else engine.order('injectFault', { fault });
};

const activeOf = ({ faults }: World, is: (fault: Fault) => boolean) =>
  Object.values(faults).filter(({ fault }) => is(fault));

/** From the faults alone: since when a host has had no link to the LAN. */
const unlinkedSince = (world: World, host: HostId): number =>
  Math.min(
    ...activeOf(
      world,
      (it) => it.kind === 'networkDown' || (it.kind === 'nicFailure' && it.host === host),
    ).map(({ since }) => since),
  );

const play = (seed: string) => {
  const dice = diceOf(seed);
  const engine = createEngine(clusterOf(seed, dice));
  const { world } = engine;
  const wrong: string[] = [];
  let refused = 0;
  /** The host that has had the share open without a break. */
  let open: HostId | null = 'host:1';
  const look = () => {
    const { share, quorumModel, witness, coreGroup } = world.clusters[CLUSTER];
    const lacksDirectory = quorumModel === 'NFSM' && activeOf(world, (it) => it.kind === 'dcDown').length > 0;
    for (const { kind, ids } of engine.takeChanges().events) {
      if (kind === 'hostPowerLost' && ids.host === open) open = null;
      if (kind === 'formFailed') refused += 1;
      if (!COUNTS.includes(kind)) continue;
      const { host } = world.nodes[ids.node!];
      if (unlinkedSince(world, host) <= world.now)
        wrong.push(`${world.now}: ${kind} on ${host} without a link`);
      if (lacksDirectory && host !== open)
        wrong.push(`${world.now}: ${host} opens the share without a directory`);
      open = host;
    }
    const owner = world.nodes[world.groups[coreGroup].owner!] as World['nodes'][string] | undefined;
    const votes = world.resources[witness!].state === 'Online' && owner?.phase.kind === 'active';
    if (votes && owner.host === share!.lockedBy) {
      if (!lacksDirectory) open = owner.host;
      if (unlinkedSince(world, owner.host) < world.now - NOTICED_MS)
        wrong.push(`${world.now}: the witness still votes for ${owner.host}, which has no link`);
    }
    for (const { id, power, mounted, vms } of Object.values(world.hosts))
      if (power.kind !== 'on' && mounted.length + vms.length > 0) wrong.push(`${id} holds on without power`);
    wrong.push(...checkInvariants(world));
  };
  for (let step = 0; step < 8; step += 1) {
    act(engine, dice);
    look();
    const until = world.now + dice.pick([0, 3 * SECOND, 40 * SECOND, 8 * MINUTE]);
    for (let at = engine.nextAt(); at !== null && at <= until; at = engine.nextAt()) {
      engine.runUntil(at);
      look();
    }
    engine.runUntil(until);
    look();
    wrong.push(...checkPromises(engine));
  }
  return { wrong: wrong.slice(0, 1).map((text) => `${seed}: ${text}`), refused };
};

it('given any such history, then a witness counts only for a node with a way to it, no connection survives a loss of power, and each promised start comes', () => {
  const played = Array.from({ length: sampleSize(50, 3_000) }, (_, i) => play(`witness-${i}`));
  expect(played.flatMap(({ wrong }) => wrong)).toEqual([]);
  expect(played.filter(({ refused }) => refused > 0).length).toBeGreaterThan(played.length / 10);
});
