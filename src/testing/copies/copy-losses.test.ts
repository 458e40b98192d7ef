/** In every sample, the loss that the list shows for a copy equals that of going back to it, and that in the log, also after other recoveries. */
import { expect, it } from 'vitest';
import type { CopyList, ListedCopy } from '../../simulation/domain/backup/copies.ts';
import type { SimEvent } from '../../simulation/domain/events.ts';
import type { VmId } from '../../simulation/domain/ids.ts';
import { keepsDataElsewhere } from '../../simulation/domain/machines/encryption.ts';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { HOUR, MINUTE, SECOND, type SimMs } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine, type Engine } from '../../simulation/engine/engine.ts';
import { eventsSince } from '../../simulation/engine/kernel/history.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { sumOf } from '../../lib/format/numbers.ts';
import { productDatacenter, smallSamples } from '../datacenters/product-datacenters.ts';
import { sampleSize } from '../sample-size.ts';
import { accepts } from '../../simulation/engine/answers/offers/refusal.ts';

type Work = { from: SimMs; to: SimMs };

/** Runs an engine, and keeps the work that a virtual machine's disks had at every step. */
class Ledger {
  readonly #engine: Engine;
  readonly #vm: VmId;
  readonly #states: { at: SimMs; work: Work[] }[];
  #next: number;
  recoveredAt: SimMs = -Infinity;

  constructor(engine: Engine, vm: VmId) {
    [this.#engine, this.#vm, this.#next] = [engine, vm, engine.world.nextFact];
    this.#states = [{ at: 0, work: [{ from: -Infinity, to: 0 }] }];
  }

  get work(): Work[] {
    return this.#states.at(-1)!.work;
  }

  #workAt(at: SimMs): Work[] {
    const { work } = this.#states.find((it) => it.at >= at)!;
    return work.flatMap(({ from, to }) => (from < at ? { from, to: Math.min(to, at) } : []));
  }

  #copyTimeOf({ kind, data }: SimEvent): SimMs | undefined {
    const { checkpoints, checkpoint, replica } = this.#engine.world.vms[this.#vm];
    if (kind === 'backupRestored') return Number(data!.backupAt);
    if (kind === 'checkpointRestored') return checkpoints.find((it) => it.number === checkpoint)!.at;
    if (kind === 'replicaFailedOver') return replica!.lastFailover!.pointAt;
    return undefined;
  }

  /** Reads the events of an action or a step. */
  note(canceledAt?: SimMs): void {
    const { world } = this.#engine;
    const own = eventsSince(world.history, this.#next).filter(({ ids }) => ids.vm === this.#vm);
    this.#next = world.nextFact;
    for (const at of [canceledAt, ...own.map((event) => this.#copyTimeOf(event))])
      if (at !== undefined) {
        this.#states.push({ at: world.now, work: this.#workAt(at) });
        this.recoveredAt = world.now;
      }
  }

  wait(ms: SimMs): void {
    const { world } = this.#engine;
    for (const end = world.now + ms; world.now < end;) {
      const [from, to] = [world.now, Math.min(end, this.#engine.nextAt() ?? end)];
      const work = isServing(world.vms[this.#vm]) ? [...this.work, { from, to }] : this.work;
      this.#states.push({ at: to, work });
      this.#engine.runUntil(to);
      this.note();
    }
  }

  /** Returns how much of some earlier work the disks no longer have. */
  missingOf(work: readonly Work[]): SimMs {
    const kept = new Map(this.work.map(({ from, to }) => [from, to]));
    return sumOf(work, ({ from, to }) => Math.max(0, to - (kept.get(from) ?? from)));
  }
}

/** Returns the record or the event with the loss of going back to a copy. `from` is the first event of its steps. */
const loggedLoss = ({ world }: Engine, vm: VmId, kind: string, from: number) => {
  const { lastRestore, replica } = world.vms[vm];
  const reverted = eventsSince(world.history, from).find((it) => it.kind === 'checkpointRestored')?.data;
  return { backup: lastRestore, recoveryPoint: replica?.lastFailover, checkpoint: reverted }[kind];
};

const SAMPLES = [productDatacenter('replica'), ...smallSamples()];
const CASES = SAMPLES.flatMap((sample, i) =>
  Array.from({ length: sampleSize(i === 0 ? 6 : 1, i === 0 ? 200 : 20) }, (_, n) => ({ sample, n })),
);

it.each(CASES)(
  'given history $n of $sample.name, then each copy loses what the list says',
  ({ sample, n }) => {
    const dice = diceOf(`${process.env.SEED ?? 'losses'} ${sample.name} ${n}`);
    const engine = createEngine(sample);
    const { world } = engine;
    const able = Object.values(world.vms).filter(
      (it) => isServing(it) && !keepsDataElsewhere(it) && accepts(world, 'backUpVm', { vm: it.id }),
    );
    const replicated = able.filter(({ replica }) => replica);
    const { id: vm } = dice.pick(replicated.length > 0 ? replicated : able);
    const ledger = new Ledger(engine, vm);
    const pause = () => ledger.wait(MINUTE + dice.below(2 * HOUR));
    const listed = () => (answer(engine, 'copies', { vm }) as CopyList).copies;
    const finishJob = () => {
      do ledger.wait(HOUR);
      while (world.vms[vm].backupWork !== null);
    };
    /** The log has the loss of the last step, so this returns what the list says after a canceled failover. */
    const take = (steps: ListedCopy['steps'], id: string): SimMs | undefined => {
      let shownMs: SimMs | undefined;
      for (const { name, args } of steps) {
        const failedOverAt = world.vms[vm].replica?.lastFailover?.at;
        expect(engine.order(name, args).ok).toBe(true);
        ledger.note(name === 'cancelFailover' ? failedOverAt : undefined);
        if (name === 'cancelFailover') shownMs = listed().find((it) => it.id === id)?.workLostMs;
      }
      return shownMs;
    };
    let judged = 0;
    for (let round = 0; round < 4 && isServing(world.vms[vm]); round += 1) {
      pause();
      if (round === 0 || dice.roll() < 0.5) engine.order('backUpVm', { vm });
      finishJob();
      if (dice.roll() < 0.5)
        engine.order('createCheckpoint', { vm, checkpoint: `Round ${round}`, description: '' });
      pause();
      if (dice.roll() < 0.3) engine.order('injectFault', { fault: { kind: 'dataEncrypted', vm } });
      ledger.wait(dice.below(20 * MINUTE));
      const usable = listed().filter(({ isClean, steps }) => isClean && steps.length > 0);
      if (usable.length === 0) break;
      const { id, kind, at, steps, workLostMs } = dice.pick(usable);
      const [{ work: before, recoveredAt }, { nextFact }] = [ledger, world];
      const shownMs = take(steps, id) ?? workLostMs;
      finishJob();
      const logged = loggedLoss(engine, vm, kind, nextFact);
      const loggedMs = Number(logged?.workLostMs ?? shownMs);
      // Without a recovery since the copy, a short downtime counts as work (R-1820).
      const lostMs =
        logged && kind !== 'checkpoint' && recoveredAt < at ? loggedMs : ledger.missingOf(before);
      const errorMs = Math.max(Math.abs(lostMs - workLostMs), Math.abs(loggedMs - shownMs));
      expect({ round, id, errorMs: errorMs <= SECOND ? 0 : errorMs }).toEqual({ round, id, errorMs: 0 });
      judged += 1;
    }
    expect(judged).toBeGreaterThan(0);
  },
);
