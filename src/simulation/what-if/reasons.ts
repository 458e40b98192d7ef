/** Samples the diagnosis during a replay, to report afterward what kept each virtual machine down. */
import type { TextContext } from '../domain/diagnosis/wording.ts';
import type { SimEventId, VmId } from '../domain/ids.ts';
import { stopOf } from '../domain/outages/freezes.ts';
import type { ReportPeriod, DowntimeReason } from '../domain/outages/report.ts';
import type { SimMs } from '../domain/units.ts';
import { eventsSince } from '../engine/kernel/history.ts';
import type { World } from '../engine/kernel/world.ts';
import { nameIn } from '../engine/checks/names.ts';
import type { Replay, ReplayRun, InterruptibleWork } from './replay.ts';
import {
  SITE_POWER,
  findingReasonOf,
  findingsIn,
  isDoing,
  textOf,
  type DowntimeFinding,
} from './findings.ts';

/** A sample diagnoses every machine that is down, so the minimum gap between samples grows with their number. */
const GAP_PER_MACHINE_MS = 10;
/** In a large datacenter, even sampling a few machines is costly, because their whole cluster is diagnosed. */
const LARGE = { machines: 300, gapMs: 5_000 };
/** `finding`: the longest-lasting finding of its kind, which held for `longestMs`. */
type Tally = { ms: SimMs; longestMs: SimMs; finding: DowntimeFinding };

export class ReasonTracker {
  readonly #replay: Replay;
  readonly #world: World;
  readonly #period: ReportPeriod;
  readonly #down = new Set<VmId>();
  readonly #tallies = new Map<VmId, Map<string, Tally>>();
  /** The first event that has not been read; null before the period. */
  #unread: SimEventId | null = null;
  #isStale = true;
  #sample = { at: -Infinity, findings: new Map<VmId, DowntimeFinding>() };

  constructor(replay: Replay, period: ReportPeriod) {
    this.#replay = replay;
    this.#world = replay.world;
    this.#period = period;
  }

  /** Runs the replay to the end of the period. Call the other methods afterward. */
  *run(): InterruptibleWork<ReplayRun> {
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

  /** Takes a sample if one is due. The current state lasts until `nextAt`. */
  #look(nextAt: SimMs): void {
    const { now } = this.#world;
    const { from, to } = this.#period;
    if (nextAt <= from || nextAt === now) return;
    this.#readEvents();
    const minMs =
      this.#sample.findings.size > 0 && (this.#world.nextId.vm ?? 0) > LARGE.machines ? LARGE.gapMs : 0;
    const isDue =
      nextAt > to || nextAt - this.#sample.at >= Math.max(minMs, this.#down.size * GAP_PER_MACHINE_MS);
    if (!this.#isStale || !isDue) return;
    this.#count(Math.max(now, from));
    const findings = findingsIn(this.#world, this.#down);
    // Restoring the saved state on the other node is part of a move.
    for (const [vm, before] of this.#sample.findings) {
      const isRestored = isDoing(findings.get(vm), 'starting') && !this.#world.vms[vm].outage?.memory;
      if (isRestored && isDoing(before, 'moving')) findings.set(vm, before);
    }
    this.#sample = { at: Math.max(now, from), findings };
    this.#isStale = false;
  }

  /** Renames the rival that a parked role has stored as text. Call it once, after the run. */
  rename(renamed: (text: string) => string): void {
    const tallies = [...this.#tallies.values()].flatMap((own) => [...own.values()]);
    for (const finding of new Set([...tallies.map((it) => it.finding), ...this.#sample.findings.values()])) {
      const { blocker } = finding.blocked;
      if (blocker.kind === 'parked')
        finding.blocked = { ...finding.blocked, blocker: { ...blocker, by: renamed(blocker.by) } };
    }
  }

  /** Returns all reasons that kept a virtual machine down, longest first. */
  of(vm: VmId): DowntimeReason[] {
    return this.#ranked(vm).flatMap((finding) =>
      finding.kind === SITE_POWER ? [] : findingReasonOf(finding),
    );
  }

  /** The reason that lasted longest, in the past tense; empty if the outage fell between two samples. */
  textOf(vm: VmId): string {
    const [longest] = this.#ranked(vm);
    return longest ? textOf(longest, [vm], this.#words()) : '';
  }

  #words(): TextContext {
    // Past-tense texts show no times, so `clock` is a stub.
    return { nameOf: nameIn(this.#world), now: this.#period.to, clock: String, isPast: true };
  }

  #ranked(vm: VmId): DowntimeFinding[] {
    return [...(this.#tallies.get(vm)?.values() ?? [])]
      .toSorted((a, b) => b.ms - a.ms)
      .map(({ finding }) => finding);
  }

  /**
   * Updates the set of machines that are down. An outage begins and ends with an event of its machine, so only those
   * machines are checked.
   */
  #readEvents(): void {
    const { vms, history, nextFact } = this.#world;
    if (this.#unread === nextFact) return;
    const touched =
      this.#unread === null
        ? Object.values(vms).map(({ id }) => id)
        : eventsSince(history, this.#unread).flatMap(({ ids }) => ids.vm ?? []);
    for (const vm of touched)
      if (vm in vms && stopOf(vms[vm])) this.#down.add(vm);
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
