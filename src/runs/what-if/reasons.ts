/** Follows the diagnosis while a history is run again, to tell afterwards what kept each virtual machine down. */
import { isTrouble } from '../../domain/diagnosis.ts';
import { machinesText, type Words, namesOf } from '../../domain/diagnosis/wording.ts';
import type { FaultKind } from '../../domain/faults.ts';
import type { FactId, VmId } from '../../domain/ids.ts';
import type { Period, Reason, Report } from '../../domain/outages/report.ts';
import { rootOf } from '../../engine/answers/incident-list.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { factsSince } from '../../engine/kernel/history.ts';
import type { World } from '../../engine/kernel/world.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { formatDuration } from '../../format/format.ts';
import type { Replay, Run, Work, VmOutage } from './replay.ts';
import {
  SITE_POWER,
  OFFLINE,
  type Finding,
  reasonOf,
  findingsIn,
  faultsBehind,
  isDoing,
  textOf,
} from './findings.ts';
import { holdingText } from './report-blocker.ts';

/** A sample looks at every machine that is down, so the more there are, the more time may pass between two samples. */
const GAP_PER_MACHINE_MS = 10;
/** In a large datacenter even a sample of a few machines is costly, because it looks at their whole cluster. */
const LARGE = { machines: 300, gapMs: 5_000 };
/** `finding` is the one of its kind that stood longest, for `longestMs`. */
type Tally = { from: SimMs; ms: SimMs; longestMs: SimMs; finding: Finding };

type Down = Pick<VmOutage, 'vm' | 'from'>;
const keyOf = ({ vm, from }: Down): string => `${vm} ${from}`;

const TO_BE_STARTED = 'to be started';
/** What a machine can wait for, by the kind of its finding. */
const DELAYS: Record<string, string> = {
  memory: 'for a node with enough free memory',
  'pool paused': 'in the paused state, because the volumes of the storage pool were offline',
  wrongOwner: 'in the Failed state, after the cluster had stopped trying other nodes',
  [OFFLINE]: 'for a volume to be brought online',
  'idle paused': 'to be resumed manually',
  'idle failed': 'in the Failed state, although a manual start was possible',
  'idle failedWhileStopping': TO_BE_STARTED,
  'idle hostDidNotFail': 'to be started, because VMware HA reacts only to the failure of a host',
  'idle hostStopped': TO_BE_STARTED,
  'idle noAutoStart': TO_BE_STARTED,
  'idle notClustered': TO_BE_STARTED,
};
const LONG_DELAY_MS = 1.5 * MINUTE;

export class Reasons {
  readonly #replay: Replay;
  readonly #world: World;
  readonly #period: Period;
  readonly #down = new Set<VmId>();
  /** By machine, and also by outage. */
  readonly #tallies = new Map<string, Map<string, Tally>>();
  /** The first event that has not been read; null before the period. */
  #unread: FactId | null = null;
  #isStale = true;
  #sample = { at: -Infinity, findings: new Map<VmId, Finding>(), outages: [] as Down[] };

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
    const leastMs =
      this.#sample.findings.size > 0 && (this.#world.nextId.vm ?? 0) > LARGE.machines ? LARGE.gapMs : 0;
    const isDue =
      nextAt > to || nextAt - this.#sample.at >= Math.max(leastMs, this.#down.size * GAP_PER_MACHINE_MS);
    if (!this.#isStale || !isDue) return;
    this.#count(Math.max(now, from));
    const findings = findingsIn(this.#world, this.#down);
    // Restoring the saved state on the other node is part of a move.
    for (const [vm, before] of this.#sample.findings) {
      const isRestored = isDoing(findings.get(vm), 'starting') && !this.#world.vms[vm].outage?.memory;
      if (isRestored && isDoing(before, 'moving')) findings.set(vm, before);
    }
    const outages = Array.from(findings.keys(), (vm) => ({
      vm,
      from: this.#world.vms[vm].outage?.from ?? now,
    }));
    this.#sample = { at: Math.max(now, from), findings, outages };
    this.#isStale = false;
  }

  /** A parked role has stored the name of its rival as text. Call it once, after the run. */
  rename(renamed: (text: string) => string): void {
    const tallies = [...this.#tallies.values()].flatMap((own) => [...own.values()]);
    for (const finding of new Set([...tallies.map((it) => it.finding), ...this.#sample.findings.values()])) {
      const { blocker } = finding.blocked;
      if (blocker.kind === 'parked')
        finding.blocked = { ...finding.blocked, blocker: { ...blocker, by: renamed(blocker.by) } };
    }
  }

  /** All that held a virtual machine, the longest first. */
  of(vm: VmId): Reason[] {
    return this.#ranked(vm).flatMap((finding) => (finding.kind === SITE_POWER ? [] : reasonOf(finding)));
  }

  /** The reason that lasted longest, in the past tense; empty if the outage fell between two samples. */
  textOf(vm: VmId): string {
    const [longest] = this.#ranked(vm);
    return longest ? textOf(longest, [vm], this.#words()) : '';
  }

  /** A long wait of the first of these outages for memory or for an administrator, which no event shows. */
  delayOf(outages: readonly VmOutage[]): Report['delay'] {
    const [first] = outages;
    const now = first.to === null ? this.#sample.findings.get(first.vm) : undefined;
    // What holds it now matters more than what it waited for before.
    if (now && isTrouble(now.blocked)) return null;
    const least = Math.max(LONG_DELAY_MS, ((first.to ?? this.#period.to) - first.from) / 5);
    const tally = this.#tallied(keyOf(first)).find(
      ({ ms, finding: { kind } }) => ms > least && Object.hasOwn(DELAYS, kind),
    );
    if (!tally) return null;
    const {
      from,
      ms,
      finding: { kind },
    } = tally;
    const held = [
      ...new Set(
        outages.flatMap((it) => ((this.#tallies.get(keyOf(it))?.get(kind)?.ms ?? 0) > 0.9 * ms ? it.vm : [])),
      ),
    ];
    return {
      from,
      event: rootOf(this.#world.history, first),
      isPlanned: first.planned,
      text: `${machinesText(held, this.#words())} waited about ${formatDuration(Math.round(ms / MINUTE) * MINUTE)} ${DELAYS[kind]}${kind !== 'memory' && (this.#tallies.get(keyOf(first))!.get('memory')?.ms ?? 0) > LONG_DELAY_MS ? '. Before that, no available node had enough free memory' : ''}`,
    };
  }

  /** The trouble that made up most of the first of these planned outages, if that took long. */
  obstacleOf(outages: readonly Down[]): string {
    const { ms, finding } = this.#tallied(keyOf(outages[0])).at(0) ?? {};
    if (finding?.blocked.blocker.kind !== 'obstacle' || finding.kind in DELAYS || ms! < LONG_DELAY_MS)
      return '';
    return textOf(finding, finding.blocked.vms, this.#words());
  }

  /** The longest reason of the first of these outages, told for all that share it. Empty if that was no trouble, such as a boot. */
  sharedBy(outages: readonly Down[]): string {
    const vms = outages.map(({ vm }) => vm);
    const finding = this.#ranked(keyOf(outages[0])).at(0);
    if (
      !finding ||
      faultsBehind(finding) ||
      ['network', 'votes'].includes(finding.kind) ||
      !isTrouble(finding.blocked)
    )
      return '';
    const held = finding.blocked.vms.filter((vm) => vms.includes(vm));
    const isAfterPowerCut = this.#tallies.get(keyOf(outages[0]))!.has(SITE_POWER);
    if (finding.blocked.blocker.kind === 'idle' || isAfterPowerCut) return '';
    if (finding.blocked.blocker.kind === 'notClustered')
      return `Without high availability, ${held.length > 1 ? 'the machines' : 'the machine'} had to wait for that host.`;
    if (finding.blocked.blocker.kind === 'unmonitored') {
      const hosts = new Set(
        outages.flatMap((it) => {
          const blocker = this.#ranked(keyOf(it)).at(0)?.blocked.blocker;
          return blocker?.kind === 'unmonitored' ? blocker.host : [];
        }),
      );
      return `The cluster waited for ${namesOf([...hosts], this.#words())} to come back, instead of failing over at once.`;
    }
    return textOf(finding, held, this.#words());
  }

  /** The trouble that holds most of these machines at the end. `told`: the open faults that are told as their cause. */
  holding(vms: readonly VmId[], told: readonly FaultKind[], needsSteps: boolean): string {
    return holdingText(this.#sample.findings, vms, { told, needsSteps, world: this.#world });
  }

  #words(): Words {
    // The past tense has no times.
    return { nameOf: nameIn(this.#world), now: this.#period.to, clock: String, isPast: true };
  }

  #tallied(key: string): Tally[] {
    return [...(this.#tallies.get(key)?.values() ?? [])].toSorted((a, b) => b.ms - a.ms);
  }

  #ranked(key: string): Finding[] {
    return this.#tallied(key).map(({ finding }) => finding);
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
    for (const outage of this.#sample.outages)
      for (const key of [outage.vm, keyOf(outage)]) {
        const finding = this.#sample.findings.get(outage.vm)!;
        const own = this.#tallies.get(key) ?? new Map<string, Tally>();
        const known = own.get(finding.kind) ?? { from: this.#sample.at, ms: 0, longestMs: 0, finding };
        own.set(finding.kind, {
          ...known,
          ms: known.ms + ms,
          ...(ms > known.longestMs && { longestMs: ms, finding }),
        });
        this.#tallies.set(key, own);
      }
  }
}
