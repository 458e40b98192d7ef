/** The lines of Sites, against what happens when that site is lost, and fails over by itself or is failed over at once. */
import { expect, it } from 'vitest';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import type { CopyDirection } from '../../simulation/domain/sites/copy-lines.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import type { Engine } from '../../simulation/engine/engine.ts';
import { diceOf } from '../../simulation/engine/testing/dice.ts';
import { openSample } from '../picture/film-cases.ts';
import { sampleSize } from '../sample-size.ts';
import { withoutChance } from '../sweep/checks/forecasts.ts';

const SAMPLES = ['replica', 'two-sites', 'four-in-two-sites'];

/** A line shows whole seconds. */
const roundedUp = (ms: number | null) => ms && Math.ceil(ms / SECOND) * SECOND;

/** Returns the worst lost work and the last return of the machines that come back; null if none does. */
const played = (given: Engine, direction: CopyDirection, byHand = false): object => {
  const { site, to, arrays, vms } = direction;
  const engine = withoutChance(given);
  const { world } = engine;
  const { now } = world;
  engine.order('injectFault', { fault: { kind: 'siteLoss', site } });
  engine.runUntil(now);
  if (byHand && arrays.length > 0) engine.order('failOverSite', { site, to, forced: true, updateDns: true });
  else if (byHand) for (const vm of vms) engine.order('failOverVm', { vm, point: 0, start: true });
  engine.runUntil(now + HOUR - 1);
  const back = vms.map((vm) => world.vms[vm]).filter(isServing);
  if (!byHand && back.length < vms.length) return played(given, direction, true);
  if (back.length === 0) return { workLostMs: null, takesMs: null };
  const lost = (vm: (typeof back)[number]) =>
    (vm.replica?.lastFailover ?? world.arrays[world.luns[vm.luns[0]].array].replication!.takenOver)!
      .workLostMs;
  const returns = back.map(({ id }) => world.outages.past.findLast(({ vm }) => vm === id)!.to);
  return { workLostMs: Math.max(...back.map(lost)), takesMs: roundedUp(Math.max(...returns) - now) };
};

it.each(SAMPLES)(
  'given %s at a random time, then the lost work and the restart of a line are those of its failure',
  (sample) => {
    for (let number = 0; number < sampleSize(2, 40); number += 1) {
      const seed = `${sample}/${number}`;
      const dice = diceOf(seed);
      const engine = withoutChance(openSample(sample));
      engine.runUntil(dice.below(DAY));
      if (number % 2 === 1) {
        engine.order('injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } });
        engine.runUntil(engine.world.now + dice.below(30 * MINUTE));
      }
      const { directions } = answer(engine, 'siteCopies', {});
      expect.soft(directions, seed).not.toHaveLength(0);
      for (const direction of directions)
        expect
          .soft({ ...direction, takesMs: roundedUp(direction.takesMs) }, seed)
          .toMatchObject(played(engine, direction));
    }
  },
);

it('given a cluster that fails over by itself, then its line has that time, also while the site is lost', () => {
  const engine = withoutChance(openSample('four-in-two-sites'));
  const [{ site, takesMs }] = answer(engine, 'siteCopies', {}).directions;
  expect(takesMs).toBeLessThan(8 * MINUTE);
  engine.order('injectFault', { fault: { kind: 'siteLoss', site } });
  engine.runUntil(engine.world.now + MINUTE);
  expect(answer(engine, 'siteCopies', {}).directions[0].takesMs).toBe(takesMs! - MINUTE);
});

it('given a paused replica, then it leads the lines with its repair, and the headline has its loss', () => {
  const engine = openSample('replica');
  const { id: vm } = Object.values(engine.world.vms).find(({ name }) => name === 'FS01')!;
  engine.order('suspendVmReplication', { vm });
  engine.runUntil(20 * MINUTE);
  const { directions, headline } = answer(engine, 'siteCopies', {});
  expect(directions[0].replicas[0]).toMatchObject({ vms: [vm], step: 'resumeVmReplication' });
  expect(headline).toEqual({
    isWarning: true,
    sentence: expect.stringMatching(/^If Site A fails now, up to 2\d min.* of work is lost\.$/),
    detail: 'Replication of FS01 is paused.',
  });
});
