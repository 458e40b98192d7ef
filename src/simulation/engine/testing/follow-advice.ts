/** An administrator who upgrades a cluster, and does nothing else but what the texts of refusals advise. */
import type { ClusterId, HostId } from '../../domain/ids.ts';
import { isActive } from '../../domain/machines/vm-status.ts';
import { refusalText } from '../../domain/refusals.ts';
import { reasonAndNext } from '../../domain/refusals/refusal-info.ts';
import { DAY, HOUR, MINUTE } from '../../domain/units.ts';
import type { JournalEntry } from '../../protocol/commands.ts';
import type { Engine } from '../engine.ts';
import { poolOfCluster } from '../hardware/pools.ts';
import { eventsSince } from '../kernel/history.ts';
import { hostsOf, isPaused } from '../manage/updates/readiness.ts';
import { olderNodesOf } from '../manage/upgrades/checks.ts';

type Step = Omit<JournalEntry, 'at'>;

/** `text` is the last refusal. `impossible`: its advice needs hardware that the datacenter lacks. */
export type Ending = { kind: 'upgraded' | 'impossible' | 'circle' | 'unclear'; text: string };

/** `named` is the part of the advice that has the names; `reason` is the refusal's reason. */
type Advice = (it: { engine: Engine; cluster: ClusterId; named: string; reason: string }) => Step[];

const among = <T extends { name: string }>(records: Record<string, T>, text: string): T[] =>
  Object.values(records).filter(({ name }) => text.split(/[, .:;]+/).includes(name));

const STOPS: Partial<Record<string, 'discardSavedState' | 'turnOffVm'>> = {
  saved: 'discardSavedState',
  paused: 'turnOffVm',
};

/** A list that ends with "and 3 more" is followed in several rounds. */
const onVms =
  (name: 'shutDownVm' | 'updateVmVersion'): Advice =>
  ({ engine, named }) =>
    among(engine.world.vms, named).flatMap(({ id: vm, phase }): Step[] => {
      const isOff = phase.kind === 'off' || (name === 'shutDownVm' && !isActive(phase));
      const stop: Step = { name: STOPS[phase.kind] ?? 'shutDownVm', args: { vm } };
      return [...(isOff ? [] : [stop]), ...(name === 'updateVmVersion' ? [{ name, args: { vm } }] : [])];
    });

const onHosts =
  (...names: ('evacuateNode' | 'evictNode' | 'resumeNode' | 'stopStorageMaintenance')[]): Advice =>
  ({ engine, named }) =>
    among(engine.world.hosts, named).flatMap(({ id: host }) =>
      names.map((name) => ({ name, args: { host } })),
    );

const repairs: Advice = ({ engine }) =>
  Object.values(engine.world.faults).map(({ id }) => ({ name: 'healFault', args: { fault: id } }));

const rejoins: Advice = ({ engine: { world }, cluster }) =>
  hostsOf(world, cluster).flatMap((host): Step[] =>
    world.nodes[world.hosts[host]!.node!]!.quarantine
      ? [{ name: 'startClusterService', args: { host } }]
      : [],
  );

const resumes: Advice = ({ engine: { world }, cluster }) =>
  hostsOf(world, cluster).flatMap((host): Step[] =>
    isPaused(world, host) ? [{ name: 'resumeNode', args: { host } }] : [],
  );

const waits: Advice = ({ engine }) => {
  engine.runUntil(engine.world.now + HOUR);
  return [];
};

const OUT_OF_SERVICE =
  /[Bb]ring (?:all nodes into service|back)|^Heal|^Restore|^Use the recovery plan|or wait until (?:it has booted|\S+ is Up)/;

/** All rows that match the advice are followed, in this order. */
const ADVICE: [RegExp, Advice][] = [
  [OUT_OF_SERVICE, repairs],
  [OUT_OF_SERVICE, waits],
  [OUT_OF_SERVICE, rejoins],
  [OUT_OF_SERVICE, resumes],
  [/Drain and evict (.+) to end mixed mode/, onHosts('evacuateNode', 'evictNode')],
  [/[Ss]hut down (.+), and upgrade the configuration version/, onVms('updateVmVersion')],
  [/^Shut down (\S+) or remove what keeps it/, onVms('shutDownVm')],
  [
    /^Add (\S+) to the cluster again/,
    ({ engine, cluster, named }) =>
      among(engine.world.hosts, named).map(({ id: host }) => ({ name: 'addNode', args: { cluster, host } })),
  ],
  [/^Resume (\S+?),? /, onHosts('resumeNode')],
  [/^Stop the storage maintenance mode of (\S+),/, onHosts('stopStorageMaintenance')],
  [
    /^Drain the roles of (\S+), and shut down/,
    ({ engine: { world }, named }) => {
      const { id: host, vms, node } = among(world.hosts, named)[0]!;
      return world.nodes[node!]!.paused && vms.length > 0
        ? vms.map((vm) => ({ name: STOPS[world.vms[vm]!.phase.kind] ?? 'shutDownVm', args: { vm } }))
        : [{ name: 'evacuateNode', args: { host } }];
    },
  ],
  [/^Move or shut down its virtual machines/, (it) => onVms('shutDownVm')({ ...it, named: it.reason })],
  [/^Wait until/, waits],
];

const NEEDS_HARDWARE = /Replace .+ by nodes with|^Move .+ to a host with|^Add a node|^Add drives/;

/** Lets jobs and repairs end. */
const settle = (engine: Engine, cluster: ClusterId): void => {
  const { world } = engine;
  const isBusy = () =>
    Object.values(world.jobs).some(({ state }) => state === 'running') ||
    world.clusters[cluster]!.updateRun !== null ||
    Boolean(poolOfCluster(world, cluster)?.pool.healthyAt);
  const end = world.now + DAY;
  do engine.runUntil(world.now + 5 * MINUTE);
  while (isBusy() && world.now < end);
};

/** Advice that is followed in parts may repeat this often. */
const MAX_REPEATS = 3;

/** Upgrades a cluster by one version, with its job or by hand. `advised` receives the code of each refusal. */
export const followAdvice = (
  engine: Engine,
  cluster: ClusterId,
  { byHand, advised }: { byHand: boolean; advised: Set<string> },
): Ending => {
  const { world } = engine;
  const heard = new Map<string, number>();
  const isRepeated = (text: string) => heard.set(text, (heard.get(text) ?? 0) + 1).get(text)! > MAX_REPEATS;

  /** Returns null if the step was taken, or its advice followed. */
  const attempt = (step: Step, retries: boolean): Ending | null => {
    const reply = engine.order(step.name, step.args);
    if (reply.ok) {
      settle(engine, cluster);
      return null;
    }
    const refusal = refusalText(reply);
    const text = reasonAndNext(refusal);
    advised.add(reply.because);
    if (isRepeated(text)) return { kind: 'circle', text };
    if (step.name === 'shutDownVm' && /turn (it )?off/i.test(refusal.next))
      return attempt({ ...step, name: 'turnOffVm' }, false);
    if (NEEDS_HARDWARE.test(refusal.next)) return { kind: 'impossible', text };
    const rows = ADVICE.filter(([pattern]) => pattern.test(refusal.next));
    if (rows.length === 0) return { kind: 'unclear', text };
    for (const [pattern, advice] of rows) {
      const named = pattern.exec(refusal.next)![1] ?? '';
      for (const next of advice({ engine, cluster, named, reason: refusal.reason })) {
        const ending = attempt(next, true);
        if (ending) return ending;
      }
    }
    settle(engine, cluster);
    return retries ? attempt(step, true) : null;
  };

  const nextStep = (older: HostId | undefined): Step => {
    if (!older) return { name: 'updateFunctionalLevel', args: { cluster } };
    return byHand
      ? { name: 'upgradeHost', args: { host: older, installMinutes: 1 } }
      : { name: 'upgradeCluster', args: { cluster, installMinutes: 1 } };
  };

  for (const from = world.clusters[cluster]!.os; world.clusters[cluster]!.os === from;) {
    const older = olderNodesOf(world, cluster).at(0);
    const { nextFact } = world;
    const ending = attempt(nextStep(older), false);
    if (ending) return ending;
    // A job that is accepted and then stops for the same reason leads in a circle, too.
    const stop = eventsSince(world.history, nextFact).find(({ kind }) => kind === 'upgradeStopped');
    if (stop && isRepeated(`${stop.data!.reason}`)) return { kind: 'circle', text: `${stop.data!.reason}` };
    const isDone = byHand && older && !olderNodesOf(world, cluster).includes(older);
    if (isDone && world.hosts[older]!.cluster) attempt({ name: 'resumeNode', args: { host: older } }, true);
  }
  return { kind: 'upgraded', text: '' };
};
