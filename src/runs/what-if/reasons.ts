/** Follows the diagnosis while a history is run again, to tell afterwards what kept each virtual machine down. */
import type { Blocked, Diagnosis } from '../../domain/diagnosis.ts';
import { explainMachines } from '../../domain/diagnosis/machine-text.ts';
import type { Words } from '../../domain/diagnosis/wording.ts';
import type { FactId, VmId } from '../../domain/ids.ts';
import type { Period, Reason, SharedReason } from '../../domain/outages/report.ts';
import type { SimMs } from '../../domain/units.ts';
import { troubledClusters } from '../../engine/answers/diagnosis/clusters.ts';
import { diagnoseAmong } from '../../engine/answers/diagnosis/diagnose.ts';
import { factsSince } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/checks/names.ts';
import type { Replay, Run, Work } from './replay.ts';

/** A sample looks at every machine that is down, so the more there are, the more time may pass between two samples. */
const GAP_PER_MACHINE_MS = 10;

/** What one sample says about one virtual machine. Findings of the same `kind` differ only in their details. */
type Finding = { kind: string; blocked: Blocked; diagnosis: Diagnosis };
/** `finding` is the one of its kind that stood longest, for `longestMs`. */
type Tally = { ms: SimMs; longestMs: SimMs; finding: Finding };

const reasonOf = ({ blocked: { blocker }, diagnosis }: Pick<Finding, 'blocked' | 'diagnosis'>): Reason => ({
  blocker,
  cluster: diagnosis.clusters.find(
    ({ cluster }) => blocker.kind === 'clusterStopped' && cluster === blocker.cluster,
  ),
});

const findingsIn = (world: World, vms: ReadonlySet<VmId>): Map<VmId, Finding> => {
  const findings = new Map<VmId, Finding>();
  if (vms.size === 0) return findings;
  const diagnosis = diagnoseAmong(world, { clusters: troubledClusters(world), vms, luns: [] });
  for (const blocked of diagnosis.machines) {
    const { blocker, cluster } = reasonOf({ blocked, diagnosis });
    const kind = blocker.kind === 'obstacle' ? blocker.obstacle.kind : (cluster?.stop?.lacks ?? blocker.kind);
    const finding = { kind, blocked, diagnosis };
    for (const vm of blocked.vms) findings.set(vm, finding);
  }
  return findings;
};

const textOf = ({ blocked, diagnosis }: Finding, vms: VmId[], words: Words): string =>
  explainMachines({ ...blocked, vms }, diagnosis, words).reason;

export class Reasons {
  readonly #replay: Replay;
  readonly #world: World;
  readonly #period: Period;
  readonly #down = new Set<VmId>();
  readonly #tallies = new Map<VmId, Map<string, Tally>>();
  /** The first event that has not been read; null before the period. */
  #unread: FactId | null = null;
  #isStale = true;
  #sample = { at: -Infinity, findings: new Map<VmId, Finding>() };

  constructor(replay: Replay, period: Period) {
    this.#replay = replay;
    this.#world = replay.world;
    this.#period = period;
  }

  /** Runs the replay to the end of the period. The other methods answer afterwards. */
  *run(): Work<Run> {
    const work = this.#replay.run(this.#period.to);
    for (;;) {
      const next = work.next();
      if (next.done) {
        this.#count(this.#period.to);
        return next.value;
      }
      this.#look(this.#replay.nextAt);
      yield next.value;
    }
  }

  /** The state of this instant lasts until `nextAt`. */
  #look(nextAt: SimMs): void {
    const { now } = this.#world;
    const { from, to } = this.#period;
    if (nextAt <= from || nextAt === now) return;
    this.#readEvents();
    const isDue = nextAt > to || nextAt - this.#sample.at >= this.#down.size * GAP_PER_MACHINE_MS;
    if (!this.#isStale || !isDue) return;
    this.#count(Math.max(now, from));
    this.#sample = { at: Math.max(now, from), findings: findingsIn(this.#world, this.#down) };
    this.#isStale = false;
  }

  /** All that held a virtual machine, the longest first. */
  of(vm: VmId): Reason[] {
    return this.#ranked(vm).map(reasonOf);
  }

  /** The reason that lasted longest, in the past tense; empty if the outage fell between two samples. */
  textOf(vm: VmId): string {
    const [longest] = this.#ranked(vm);
    return longest ? textOf(longest, [vm], this.#words()) : '';
  }

  /** The longest reason of each of these virtual machines, told once for all that share it. */
  sharedBy(vms: readonly VmId[]): SharedReason[] {
    const words = this.#words();
    const found = vms.flatMap((vm) =>
      this.#ranked(vm)
        .slice(0, 1)
        .map((finding) => ({ vm, finding })),
    );
    const groups = Map.groupBy(found, ({ finding }) => JSON.stringify(reasonOf(finding)));
    return Array.from(groups.values(), (group) => {
      const ids = group.map(({ vm }) => vm);
      return { names: ids.map(words.nameOf), text: textOf(group[0].finding, ids, words) };
    });
  }

  #words(): Words {
    // The past tense has no times.
    return { nameOf: nameIn(this.#world), now: this.#period.to, clock: String, isPast: true };
  }

  #ranked(vm: VmId): Finding[] {
    return [...(this.#tallies.get(vm)?.values() ?? [])]
      .toSorted((a, b) => b.ms - a.ms)
      .map(({ finding }) => finding);
  }

  /** An outage begins and ends with an event of its virtual machine, so the others are never looked at again. */
  #readEvents(): void {
    const { vms, history, nextFact } = this.#world;
    if (this.#unread === nextFact) return;
    const touched =
      this.#unread === null
        ? Object.values(vms).map(({ id }) => id)
        : factsSince(history, this.#unread).flatMap(({ ids }) => ids.vm ?? []);
    for (const vm of touched)
      if (vms[vm]?.outage) this.#down.add(vm);
      else this.#down.delete(vm);
    this.#unread = nextFact;
    this.#isStale = true;
  }

  #count(until: SimMs): void {
    const ms = until - this.#sample.at;
    for (const [vm, finding] of this.#sample.findings) {
      const own = this.#tallies.get(vm) ?? new Map<string, Tally>();
      const known = own.get(finding.kind) ?? { ms: 0, longestMs: 0, finding };
      own.set(finding.kind, {
        ...known,
        ms: known.ms + ms,
        ...(ms > known.longestMs && { longestMs: ms, finding }),
      });
      this.#tallies.set(vm, own);
    }
  }
}
