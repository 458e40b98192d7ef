/** The votes of every version against a calculation of their own, and the outcomes against Microsoft's table. */
import { describe, expect, it } from 'vitest';
import { OS_KEYS, type ClusterOs } from '../../../domain/versions/cluster-os.ts';
import type { HostId } from '../../../domain/ids.ts';
import { modelsOf } from '../../../domain/clusters/quorum.ts';
import type { QuorumModel } from '../../../domain/records/failover-cluster.ts';
import { MINUTE } from '../../../domain/units.ts';
import type { NamedVotes } from '../../../domain/clusters/votes.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { votesOf } from './quorum.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { diceOf } from '../../testing/dice.ts';
import { accepted, eventsOf, inject } from '../../testing/run.ts';

const CLUSTER = 'cluster:1';
const host = (number: number): HostId => `host:${number}`;
const upTo = (count: number) => Array.from({ length: count }, (_, i) => i + 1);

const clusterOf = (
  nodes: number,
  quorumModel: QuorumModel,
  os: ClusterOs = '2022',
  votes: NamedVotes = {},
) => {
  const scenario = datacenter({ nodes, vmsPerNode: 0, quorumModel, os });
  Object.assign(scenario.clusters[0], votes);
  return createEngine(scenario);
};

const wait = (engine: Engine) => engine.runUntil(engine.world.now + MINUTE);

/** Returns the total and the votes needed, or null if the cluster has stopped at any time. */
const countOf = (engine: Engine): [total: number, need: number] | null => {
  const { total, need } = votesOf(engine.world, CLUSTER, [], false);
  return eventsOf(engine, 'clusterDown').length > 0 ? null : [total, need];
};

/** The nodes of a round fail at once, and the rounds are a minute apart. */
const lose = (engine: Engine, ...rounds: number[][]) => {
  for (const round of rounds) {
    for (const number of round) inject(engine, { kind: 'nodePowerLoss', host: host(number) });
    wait(engine);
  }
  return countOf(engine);
};

/** The count at the start and after each round, until the cluster stops. It shares no code with the engine. */
const calculated = (os: ClusterOs, nodes: number, hasWitness: boolean, rounds: number[][]) => {
  const isFixed = ['2008', '2008R2'].includes(os);
  const ballots = (up: number[]): { total: number; nodes: number[]; witness: number } => {
    if (isFixed) return { total: nodes + Number(hasWitness), nodes: up, witness: Number(hasWitness) };
    if (hasWitness) {
      const total = Math.max(3, up.length | 1);
      return { total, nodes: up, witness: total > up.length ? 1 : 0 };
    }
    const total = (up.length - 1) | 1;
    return { total, nodes: up.slice(0, total), witness: 0 };
  };
  const countFor = (up: number[]) => [ballots(up).total, Math.ceil((ballots(up).total + 1) / 2)];
  let up = upTo(nodes);
  const counts: (number[] | null)[] = [countFor(up)];
  for (const round of rounds) {
    const before = ballots(up);
    up = up.filter((node) => !round.includes(node));
    const left = before.nodes.filter((node) => up.includes(node)).length + before.witness;
    if (up.length === 0 || 2 * left <= before.total) return [...counts, null];
    counts.push(countFor(up));
  }
  return counts;
};

describe('the votes of every version', () => {
  const all = OS_KEYS.flatMap((os) =>
    upTo(15).flatMap((i) =>
      modelsOf(os).flatMap((model) => (model === 'DO' ? [] : { os, nodes: i + 1, model })),
    ),
  );
  const every = Math.ceil(all.length / sampleSize(24, all.length));

  it.each(all.filter((_, i) => i % every === 0))(
    'given $nodes nodes of $os with $model, when nodes fail one by one or at once, then the votes are as calculated',
    ({ os, nodes, model }) => {
      const dice = diceOf(`${os}/${nodes}/${model}`);
      const drawn = upTo(nodes).map((node) => ({ node, key: dice.roll() }));
      const shuffled = drawn.toSorted((a, b) => a.key - b.key).map(({ node }) => node);
      for (const order of [upTo(nodes), upTo(nodes).toReversed(), shuffled].slice(sampleSize(2, 0))) {
        const atOnce = upTo(nodes - 1).map((count) => [order.slice(0, count)]);
        const nearHalf = atOnce.filter(([lost]) => Math.abs(2 * lost.length - nodes) <= sampleSize(2, nodes));
        for (const rounds of [order.map((node) => [node]), ...nearHalf]) {
          const due = calculated(os, nodes, model !== 'NM', rounds);
          const engine = clusterOf(nodes, model, os);
          const counts = [
            countOf(engine),
            ...rounds.slice(0, due.length - 1).map((round) => lose(engine, round)),
          ];
          expect({ rounds, counts }).toEqual({ rounds, counts: due });
        }
      }
    },
  );
});

describe('the cluster quorum table of "Understanding cluster and pool quorum"', () => {
  const verdict = (nodes: number, model: QuorumModel, histories: number[][][]) => {
    const survived = histories.filter((rounds) => lose(clusterOf(nodes, model), ...rounds) !== null).length;
    return { 0: 'No', 0.5: '50/50', 1: 'Yes' }[survived / histories.length];
  };

  it.each([
    [2, 'NM', '50/50', 'No', 'No'],
    [2, 'NCM', 'Yes', 'No', 'No'],
    [3, 'NM', 'Yes', '50/50', 'No'],
    [3, 'NDM', 'Yes', 'Yes', 'No'],
    [4, 'NM', 'Yes', 'Yes', '50/50'],
    [4, 'NFSM', 'Yes', 'Yes', 'Yes'],
    [5, 'NM', 'Yes', 'Yes', 'Yes'],
    [5, 'NCM', 'Yes', 'Yes', 'Yes'],
  ] as const)(
    'given %i nodes with %s, then one loss: %s, another: %s, two at once: %s',
    (nodes, model, ...row) => {
      const pairs = upTo(nodes).flatMap((a) => upTo(nodes).flatMap((b) => (a === b ? [] : [[a, b]])));
      expect([
        verdict(
          nodes,
          model,
          upTo(nodes).map((a) => [[a]]),
        ),
        verdict(
          nodes,
          model,
          pairs.map(([a, b]) => [[a], [b]]),
        ),
        verdict(
          nodes,
          model,
          pairs.filter(([a, b]) => a < b).map((pair) => [pair]),
        ),
      ]).toEqual(row);
    },
  );
});

describe('dynamic quorum', () => {
  const weightsOf = ({ world }: Engine) => world.clusters[CLUSTER].votes!;

  it('given four nodes and a witness, when one is lost, then the witness loses its vote', () => {
    const engine = clusterOf(4, 'NDM');
    expect([countOf(engine), weightsOf(engine).witnessVotes]).toEqual([[5, 3], true]);
    expect([lose(engine, [4]), weightsOf(engine).witnessVotes]).toEqual([[3, 2], false]);
  });

  it('given eight nodes and a witness, then four may fail at once, but not five', () => {
    expect([4, 5].map((count) => lose(clusterOf(8, 'NDM'), upTo(count)))).toEqual([[5, 3], null]);
  });

  it('given five nodes, when three fail one by one, then only dynamic quorum keeps the cluster up', () => {
    const fixed = clusterOf(5, 'NM', '2022', { dynamicQuorum: false });
    expect([lose(fixed, [5], [4]), lose(fixed, [3])]).toEqual([[5, 3], null]);
    expect(lose(clusterOf(5, 'NM'), [5], [4], [3])).toEqual([1, 1]);
  });

  it.each(['NM', 'NDM', 'NCM'] as const)(
    'given five nodes with %s, when they shut down one by one, then the last one stops the cluster',
    (model) => {
      const engine = clusterOf(5, model);
      const isUp = upTo(5).map((number) => {
        accepted(engine, 'shutDownHost', { host: host(number) });
        wait(engine);
        return countOf(engine) !== null;
      });
      expect(isUp).toEqual([true, true, true, true, false]);
    },
  );

  it.each([
    ['A', [1, 2, 3]],
    ['B', [4, 5, 6]],
  ])(
    'given six nodes and the preferred site %s, when the witness and then the link are lost, then that site has three of five votes',
    (preferredSite, staying) => {
      const scenario = datacenter({ nodes: 6, vmsPerNode: 0, quorumModel: 'NFSM', os: '2022' });
      const engine = createEngine({
        ...scenario,
        sites: ['A', 'B'].map((name) => ({ name, fileServers: [] })),
        siteLinks: [{ name: 'WAN', between: ['A', 'B'], mbits: 1_000, km: 20 }],
        hosts: scenario.hosts.map((one, i) => ({ ...one, site: i < 3 ? 'A' : 'B' })),
        arrays: [],
        clusters: [{ ...scenario.clusters[0], preferredSite }],
      });
      inject(engine, { kind: 'witnessShareDown', cluster: CLUSTER });
      wait(engine);
      inject(engine, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
      wait(engine);
      expect(eventsOf(engine, 'quorumKept')).toMatchObject([{ data: { votes: 3, total: 5 } }]);
      expect(eventsOf(engine, 'quorumLost')).toMatchObject([{ data: { votes: 2, total: 5 } }]);
      expect(weightsOf(engine).voters).toEqual(staying.map((number) => `node:${number}`));
    },
  );

  it('given a change of the votes that would cost quorum, then it is refused and changes nothing', () => {
    const engine = clusterOf(3, 'NM');
    lose(engine, [3], [2]);
    const before = structuredClone(weightsOf(engine));
    const same = { cluster: CLUSTER, model: 'NM', lun: null, share: null } as const;
    for (const votes of [{ dynamicQuorum: false }, { nodesWithoutVote: [host(1)] }])
      expect(engine.order('changeQuorum', { ...same, ...votes })).toMatchObject({ because: 'too-few-votes' });
    expect(weightsOf(engine)).toEqual(before);
  });

  it('given one voting node, when its witness is replaced by another of the same kind, then that is refused', () => {
    const engine = clusterOf(3, 'NM');
    const choice = { cluster: CLUSTER, model: 'NFSM', lun: null } as const;
    accepted(engine, 'changeQuorum', { ...choice, share: String.raw`\\FS1\Witness` });
    engine.runUntil(engine.world.now + MINUTE);
    const votes = { dynamicQuorum: false, nodesWithoutVote: [host(2), host(3)] };
    const other = { ...choice, ...votes, share: String.raw`\\FS2\Witness` };
    expect(engine.order('changeQuorum', other)).toMatchObject({ because: 'too-few-votes' });
    accepted(engine, 'changeQuorum', { ...other, share: String.raw`\\FS1\Witness` });
    expect(eventsOf(engine, 'quorumLost')).toEqual([]);
  });
});
