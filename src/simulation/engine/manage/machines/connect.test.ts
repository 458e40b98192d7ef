import { expect, test } from 'vitest';
import { isNoteAction } from '../../../domain/actions/notes.ts';
import type { Fault } from '../../../domain/faults.ts';
import type { JournalEntry } from '../../../protocol/commands.ts';
import { sampleSize } from '../../../../testing/sample-size.ts';
import { createEngine, reopenEngine, type Engine } from '../../engine.ts';
import { allEvents } from '../../kernel/history.ts';
import { storedForm } from '../../stored/form.ts';
import { datacenter } from '../../testing/datacenters.ts';
import { diceOf, type Dice } from '../../testing/dice.ts';
import { GuestByTrace } from '../../testing/guest-by-trace.ts';
import { replayed, type History } from '../../testing/random-history.ts';
import { ACTION_GENERATORS } from '../../testing/random-actions.ts';
import { guestIn } from './connect.ts';

const vm = 'vm:1';
const scenarioOf = (seed: string) => ({
  ...datacenter({ nodes: 3, vmsPerNode: 1, quorumModel: 'NM', os: '2008R2' }),
  seed,
});

const ACTIONS = [
  'quickMigrate',
  'liveMigrate',
  'saveVm',
  'pauseVm',
  'resumeVm',
  'startVm',
  'startVm',
  'resetVm',
  'turnOffVm',
  'shutDownVm',
  'discardSavedState',
  'createCheckpoint',
  'restoreCheckpoint',
  'backUpVm',
  'restoreVm',
] as const;

const drawn = (engine: Engine, dice: Dice): Omit<JournalEntry, 'at'> => {
  const host = engine.world.vms[vm].lastHost;
  const ofHost = Object.values(engine.world.faults).find(({ fault }) => 'host' in fault);
  if (ofHost && dice.roll() < 0.4) return { name: 'healFault', args: { fault: ofHost.id } };
  const roll = dice.roll();
  if (roll < 0.15) {
    const fault = dice.pick<Fault>([
      { kind: 'nodePowerLoss', host },
      { kind: 'virtualNetworkMissing', host },
      { kind: 'guestHang', vm },
      { kind: 'appCrash', vm },
      { kind: 'guestBugcheck', vm, autoReboot: dice.roll() < 0.5 },
    ]);
    return { name: 'injectFault', args: { fault } };
  }
  const { name, args } = ACTION_GENERATORS[
    roll < 0.4 ? 'writeNote' : roll < 0.5 ? 'saveNote' : dice.pick(ACTIONS)
  ](engine, dice)!;
  return { name, args: { ...args, vm } };
};

/** Plays a random history second by second, and calls `look` after each. */
const play = (seed: string, look: (engine: Engine, guest: GuestByTrace) => void = () => {}): History => {
  const [dice, scenario, guest] = [diceOf(seed), scenarioOf(seed), new GuestByTrace()];
  const engine = createEngine(scenario);
  const journal: JournalEntry[] = [];
  for (let step = 0; step < 80; step += 1) {
    const entry = { at: engine.world.now, ...drawn(engine, dice) } as JournalEntry;
    if (engine.order(entry.name, entry.args).ok) {
      journal.push(entry);
      if (entry.name === 'writeNote') guest.inside.text = entry.args.note;
      if (entry.name === 'saveNote') guest.inside.saved = guest.inside.text;
      if (entry.name === 'createCheckpoint') guest.checkpoint(entry.args.checkpoint);
    }
    const until = entry.at + dice.pick([0, 300, 4_000, 30_000, 150_700]);
    do {
      engine.runUntil(Math.min(until, engine.world.now + 1_000));
      for (const event of engine.takeChanges().events) if (event.ids.vm === vm) guest.read(event);
      guest.pass(engine.world.now);
      look(engine, guest);
    } while (engine.world.now < until);
  }
  return { scenario, journal, engine };
};

const SEEDS = Array.from({ length: sampleSize(6, 1_000) }, (_, i) => `guest ${i}`);

test.for(SEEDS)(
  'given the history %s, then note, uptime and lost pings are those of its trace, each second and after jumps',
  (seed) => {
    const wrong: string[] = [];
    const history = play(seed, ({ world }, { inside, state, pingsLost }) => {
      const { note, uptimeMs, pingGaps, screen } = guestIn(world, vm);
      const upMs = state === 'off' || inside.hangs || screen === 'stopError' ? null : inside.upMs;
      const shown = [note.text, note.saved, uptimeMs, pingGaps.at(-1)?.lost ?? 0].join();
      const read = [inside.text, inside.saved, upMs, pingsLost].join();
      if (shown !== read) wrong.push(`${world.now}: ${shown}, but the trace says ${read}`);
    });
    expect(wrong.at(0)).toBeUndefined();
    expect(guestIn(replayed(history).world, vm)).toEqual(guestIn(history.engine.world, vm));
  },
);

test.for(SEEDS.slice(0, 5))('given the history %s without its notes, then the same events happen', (seed) => {
  const history = play(seed);
  const journal = history.journal.filter(({ name }) => !isNoteAction(name));
  expect(allEvents(replayed({ ...history, journal }).world.history)).toEqual(
    allEvents(history.engine.world.history),
  );
});

test.for([
  ['a\nb', 'a', 'quickMigrate', { kind: 'kept', wasSaved: false, text: '' }],
  ['a\nb', 'a', 'resetVm', { kind: 'lost', wasSaved: false, text: 'b' }],
  ['b\na', 'a', 'resetVm', { kind: 'lost', wasSaved: false, text: 'b' }],
  ['a', 'a', 'resetVm', { kind: 'kept', wasSaved: true, text: '' }],
  ['', '', 'resetVm', null],
] as const)(
  'given %j of which %j is saved, when %s ends, then its fate is %j',
  ([note, saved, action, fate]) => {
    const engine = createEngine(scenarioOf('fate'));
    engine.order('writeNote', { vm, note: saved });
    engine.order('saveNote', { vm });
    engine.order('writeNote', { vm, note });
    engine.order(action, { vm, to: 'host:2' });
    expect(guestIn(engine.world, vm).note.fate?.kind).not.toBe('kept');
    engine.runUntil(600_000);
    expect(guestIn(engine.world, vm).note.fate).toEqual(fate);
  },
);

test('given a failover and a migration that version 30 stored at any instant, then uptime and lost pings follow from its events', () => {
  const scenario = scenarioOf('stored');
  const engine = createEngine(scenario);
  for (let at = 10_000; at < 500_000; at += 10_000) {
    engine.runUntil(at);
    if (at === 20_000) engine.order('quickMigrate', { vm, to: 'host:2' });
    if (at === 150_000) engine.order('injectFault', { fault: { kind: 'nodePowerLoss', host: 'host:2' } });
    if (at === 450_000) engine.order('saveVm', { vm });
    const stored = { ...storedForm(engine.world), version: 30 };
    for (const record of stored.records.vms)
      for (const field of ['bootedAt', 'ranMs', 'stopErrorAt', 'pingChanges'])
        Reflect.deleteProperty(record, field);
    expect(guestIn(reopenEngine(stored, scenario).world, vm)).toEqual(guestIn(engine.world, vm));
  }
});
