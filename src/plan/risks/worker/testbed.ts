/** Plays cases on copies of one datacenter. */

import { isDisaster } from '../../../simulation/domain/faults/disaster-faults.ts';
import type { GuestClusterId, VmId } from '../../../simulation/domain/ids.ts';
import { stopOf } from '../../../simulation/domain/outages/freezes.ts';
import type { Cluster } from '../../../simulation/domain/records/failover-cluster.ts';
import type { Host } from '../../../simulation/domain/records/hardware.ts';
import type { SimMs } from '../../../simulation/domain/units.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import {
  isSingle,
  type FailureCase,
  type CaseCell,
  type CaseStep,
  type ImportFindings,
  caseVerdictOf,
} from '../model/analysis.ts';
import { caveatsOf } from '../model/caveats.ts';
import { someText } from '../model/evidence-text.ts';
import { named } from '../../../simulation/engine/checks/names.ts';
import { engineOn } from '../../../simulation/engine/wiring/core.ts';
import { InvariantError } from '../../../simulation/engine/kernel/invariant.ts';
import type { RandomSource } from '../../../simulation/engine/kernel/kernel.ts';
import { numberOf, type World } from '../../../simulation/engine/kernel/world.ts';
import { lazyEngineParts } from '../../../simulation/engine/wiring/lazy-rules.ts';
import { wiring } from '../../../simulation/engine/wiring/wiring.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { affectedClusters } from './affected.ts';
import { LossBound } from './bound.ts';
import { Branch, RefusedActionError, type AvailabilityGap } from './branch.ts';
import { answerDisaster } from './disasters.ts';
import { evidenceOfPart, importedIn, faultsNoticedAt, withCauses, type Origins } from './imported.ts';
import { beginMaintenance } from './maintenance.ts';
import { isHighlyAvailable, downReasonsOf } from '../../../simulation/replay/play/failures/reasons.ts';
import { restsAt, runUntilSettled } from './settle.ts';
import { cyclesEndAt, decisionFor, failOverIn } from './manual-failover.ts';

const downtimeOf = (gaps: readonly AvailabilityGap[], failsAt: SimMs): SimMs | null =>
  gaps.some(({ to }) => to === null)
    ? null
    : gaps.reduce((sum, { from, to }) => sum + to! - Math.max(from, failsAt), 0);

const notPlayed = (at: SimMs, remark: string): CaseCell => ({
  verdict: 'unknown',
  failsAt: at,
  settledAt: at,
  endsAt: at,
  remark,
  orders: [],
  steps: [],
  machines: [],
  applications: [],
  reasons: [],
  caveats: [],
});

/** A fix may have added a site to a datacenter that had none. The loss of the whole site is then that of the first. */
const faultsIn = ({ sites }: World, { faults }: FailureCase): FailureCase['faults'] => {
  const first = Object.values(sites).at(0);
  return first && faults[0].fault === 'datacenterDestroyed'
    ? [{ fault: 'siteDestroyed', site: first.name }]
    : faults;
};

type Options = { chance?: RandomSource | undefined; origins?: Origins; isChanged?: boolean };

const REDIRECTED =
  'Hyper-V then redirects the I/O of shared volumes through another node. On VMware, the machines lose their disks.';

const MIN_CALCULATED_NODES = 17;
const CALCULATED =
  'All virtual machines restart, because the other nodes have enough votes and memory. This is calculated, not played.';

export class Testbed {
  /** The datacenter at the start of every case. */
  readonly world: World;
  readonly imported: ImportFindings | undefined;
  readonly #options: Options;
  /** The datacenter without any failure, simulated as far as needed. */
  readonly #untouched: Branch;
  /** Caches the branch with a node in maintenance. Its cases come one after another, and all begin alike. */
  #maintained: { host: string; branch: Branch; remark: string | null } | null = null;
  /** The played loss of each host. */
  readonly #alone: Partial<Record<string, CaseCell>> = {};
  readonly #bounds: Partial<Record<string, LossBound>> = {};

  /** Takes ownership of `world`. */
  constructor(world: World, options: Options = {}) {
    const { chance, origins = {} } = options;
    const startsAt = Math.max(faultsNoticedAt(origins), restsAt(new Branch(world, chance), world));
    engineOn(world, wiring, () => lazyEngineParts, chance).runUntil(startsAt);
    // No rule reads past outages, and each case would copy them.
    this.world = { ...world, outages: { ...world.outages, past: [] } };
    this.#options = options;
    this.imported = importedIn(this.world, origins, options.isChanged);
    this.#untouched = new Branch(this.world, chance);
  }

  get origins(): Origins {
    return this.#options.origins ?? {};
  }

  /** The random source of a changed datacenter, whose draws match the original's. */
  get chance(): RandomSource | undefined {
    return this.#options.chance;
  }

  /**
   * Plays one case. An import's host verdict covers only automatic restarts; `isForTargets` also counts a manual
   * failover.
   */
  play(one: FailureCase, isForTargets = false): CaseCell {
    return this.#guarded(() => this.#play(one, isForTargets));
  }

  #guarded(play: () => CaseCell): CaseCell {
    try {
      return play();
    } catch (error) {
      if (error instanceof RefusedActionError) return notPlayed(this.world.now, error.message);
      if (!(error instanceof InvariantError)) throw error;
      return notPlayed(
        this.world.now,
        `The simulation stopped because of an internal error: ${error.message}.`,
      );
    }
  }

  /**
   * Like `play`, but calculates the result where it is certain. `minNodes`: a smaller cluster has few enough pairs to
   * play them all, which gives each its times.
   */
  judge(one: FailureCase, minNodes = MIN_CALCULATED_NODES): CaseCell {
    if (one.kind === 'host') return (this.#alone[`host ${one.hosts[0]}`] ??= this.play(one));
    const cluster = !isSingle(one) && named(this.world, 'clusters', one.cluster ?? '');
    if (!cluster || cluster.nodes.length < minNodes) return this.play(one);
    return this.#guarded(() => this.#calculate(one, cluster) ?? this.#play(one, false));
  }

  #calculate(one: FailureCase, cluster: Cluster): CaseCell | null {
    const alone = ({ name: host }: Host) =>
      this.judge({
        ...one,
        kind: 'host',
        subject: host,
        hosts: [host],
        faults: [{ fault: 'nodePowerLoss', host }],
      });
    const bound = (this.#bounds[cluster.id] ??= new LossBound(this.world, cluster, alone));
    const hosts = one.hosts.map((name) => named(this.world, 'hosts', name)!);
    if (hosts.every(({ id }) => bound.sample.has(id))) return null;
    const before = one.kind === 'maintenance' ? this.#inMaintenance(one.hosts[0]) : null;
    const { world = this.world, orders = [], steps = [] } = before?.branch ?? {};
    const lost = hosts.slice(before ? 1 : 0);
    const vms = !before?.remark && bound.restarting(world, lost);
    if (!vms) return null;
    const at = world.now;
    const endsAt = at + sumOf(hosts.map(alone), (it) => it.settledAt - it.failsAt);
    const machines = vms.map(({ name }) => ({ name, downtimeMs: endsAt - at, isHighlyAvailable: true }));
    const outcome = { machines, applications: [], reasons: [] };
    return {
      ...notPlayed(at, CALCULATED),
      verdict: 'recovers',
      isCalculated: true,
      settledAt: endsAt,
      endsAt,
      orders: [...orders, ...one.faults.map((fault) => ({ at, do: 'injectFault' as const, ...fault }))],
      steps: [
        ...steps,
        ...lost.map(({ id }): CaseStep => ({
          at,
          name: 'injectFault',
          args: { fault: { kind: 'nodePowerLoss', host: id } },
        })),
      ],
      caveats: caveatsOf(this.imported?.assumptions ?? [], one, [cluster.name], outcome),
    };
  }

  #inMaintenance(host: string): { branch: Branch; remark: string | null } {
    if (this.#maintained?.host !== host) {
      const branch = new Branch(this.world, this.#options.chance);
      this.#maintained = { host, branch, remark: beginMaintenance(branch, host) };
    }
    return this.#maintained;
  }

  #begin({ kind, hosts: [host] }: FailureCase): { branch: Branch; remark: string | null } {
    const hitsAll = kind === 'array' || kind === 'site';
    if (kind !== 'maintenance')
      return { branch: new Branch(this.world, this.#options.chance, hitsAll), remark: null };
    const { branch, remark } = this.#inMaintenance(host);
    return { branch: branch.fork(), remark };
  }

  #wasAvailable(id: AvailabilityGap['of']): boolean {
    const { vms, guestClusters } = this.world;
    return id in vms ? isServing(vms[id]) : id in guestClusters && stopOf(guestClusters[id]) === null;
  }

  /**
   * Returns the outages that the failure caused. Leaves out machines down from the start, and outages that happen
   * anyway, as when a LUN fills up.
   */
  #gapsOf(branch: Branch, failsAt: SimMs): AvailabilityGap[] {
    const gaps = branch.gapsAfter(failsAt).filter(({ of }) => this.#wasAvailable(of));
    const lastStart = gaps.reduce((latest, { from }) => Math.max(latest, from), 0);
    if (gaps.every(this.#isCausedAsOf(lastStart))) return gaps;
    // A matching outage may be a migration that ends while this one continues, so compare at the end.
    return gaps.filter(this.#isCausedAsOf(branch.world.now));
  }

  /** Returns a test for outages that do not occur without the failure, simulated up to `at`. */
  #isCausedAsOf(at: SimMs): (gap: AvailabilityGap) => boolean {
    const untouched = this.#untouched;
    untouched.runUntil(Math.max(at, untouched.world.now));
    const anyway = Map.groupBy(untouched.gapsAfter(this.world.now), ({ of }) => of);
    return ({ of, from, to }) =>
      !anyway.get(of)?.some((it) => it.from <= from && (to === null ? at : from) < (it.to ?? Infinity));
  }

  #play(one: FailureCase, isForTargets: boolean): CaseCell {
    const { branch, remark } = this.#begin(one);
    const { world, orders, steps } = branch;
    const faults = faultsIn(this.world, one);
    const isAnswered = isSingle(one) && (isForTargets || one.kind !== 'host' || !this.imported);
    const decision =
      isAnswered && !isDisaster({ kind: faults[0].fault }) && decisionFor(this.world, faults[0]);
    if (decision) branch.runUntil(cyclesEndAt(this.world, decision));
    const failsAt = world.now;
    for (const fault of faults) branch.take({ at: failsAt, do: 'injectFault', ...fault });
    const disaster = answerDisaster(this, branch);
    const failover = decision ? failOverIn(branch, decision) : disaster?.failover;
    const settledAt = runUntilSettled(branch, failsAt, () => this.#gapsOf(branch, failsAt));
    if (settledAt === null)
      return notPlayed(
        this.world.now,
        `The datacenter had not come to rest ${formatDuration(world.now - failsAt)} after the failure, so the play has no result.`,
      );
    const waiting = [...Map.groupBy(this.#gapsOf(branch, failsAt), ({ of }) => of)]
      .map(([id, gaps]) => ({
        id,
        downtimeMs: downtimeOf(gaps, failsAt),
        stops: gaps.some((it) => !it.isFreeze),
      }))
      .sort((a, b) => numberOf(a.id) - numberOf(b.id));
    const { vms, guestClusters } = this.world;
    const hit = waiting.filter(({ stops }) => stops);
    // A frozen guest cluster counts as one machine, so it is left out if its active node is listed.
    const isListed = (id: string) => waiting.some((it) => it.id === guestClusters[id]?.lastActive);
    const frozen = waiting.flatMap(({ id, downtimeMs, stops }) =>
      stops || (!(id in vms) && isListed(id))
        ? []
        : { name: (vms[id] ?? guestClusters[id]).name, downtimeMs },
    );
    const hitMachines = hit.flatMap(({ id, downtimeMs }) =>
      id in vms ? { id: id as VmId, downtimeMs } : [],
    );
    const { assumptions = [], evidence = [] } = this.imported ?? {};
    const down = hitMachines.flatMap(({ id, downtimeMs }) => (downtimeMs === null ? id : []));
    const outcome = {
      machines: hitMachines.map(({ id, downtimeMs }) => ({
        name: vms[id].name,
        downtimeMs,
        isHighlyAvailable: isHighlyAvailable(this.world, vms[id]),
      })),
      applications: hit.flatMap(({ id, downtimeMs }) =>
        id in vms ? [] : { name: guestClusters[id as GuestClusterId].name, downtimeMs },
      ),
      reasons: withCauses(downReasonsOf(world, down), evidence, one),
      ...(failover && { failover }),
      ...(disaster && { recovery: disaster.recovery }),
      ...(frozen.length > 0 && { frozen }),
    };
    const lastPath =
      one.kind === 'path' && down.length === 0
        ? evidenceOfPart(evidence, one).filter(({ count = 0 }) => count < 2)
        : [];
    return {
      verdict: caseVerdictOf(outcome),
      orders,
      steps,
      failsAt,
      settledAt,
      endsAt: world.now,
      ...outcome,
      remark: lastPath.length > 0 ? `${someText(lastPath)} ${REDIRECTED}` : remark,
      caveats: caveatsOf(assumptions, one, affectedClusters(this.world, one), outcome),
    };
  }
}
