import { describe, expect, it } from 'vitest';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { HOUR, MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, fork } from '../../../simulation/engine/engine.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { consoleOf, openDatacenter } from '../../../console/view-models/testing/datacenter.ts';
import { RUN_PLAN_LABEL, recoveryOffersOf } from '../../../present/views/recovery-offers.ts';
import { productDatacenter, smallSamples } from '../../datacenters/product-datacenters.ts';
import { sampleSize } from '../../sample-size.ts';
import { Presenter, untrueTalk, untrueWayBack } from './stage.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => `talk-${i}`);

const downIn = ({ engine }: Presenter) => Object.values(engine.world.vms).filter((vm) => !isServing(vm));

describe('the menu of the stage', () => {
  it.each(smallSamples())('given requests in $name, then it brings back what the console could', (sample) => {
    const talk = (seed: string) =>
      untrueTalk(new Presenter(createEngine({ ...sample, seed })), diceOf(seed + sample.name));
    expect(seeds(sampleSize(1, 25)).flatMap(talk)).toEqual([]);
  });

  describe('given an array that was repaired too late for its machines', () => {
    const untrueWith = (ways: typeof recoveryOffersOf) => {
      const lab = openDatacenter('reference');
      const presenter = new Presenter(lab.engine, ways);
      lab.inject({ kind: 'arrayDown', array: 'array:1' });
      presenter.wait(35 * SECOND);
      presenter.choose('Repair everything');
      presenter.wait(MINUTE);
      return { wrong: untrueWayBack(presenter, diceOf('array')), down: downIn(presenter).length };
    };

    it('then it brings all back', () => expect(untrueWith(recoveryOffersOf)).toEqual({ wrong: [], down: 0 }));

    it('when it can only repair, then the sweep finds that they stay down', () => {
      expect(untrueWith((...all) => recoveryOffersOf(...all).slice(0, 1))).toEqual({
        wrong: [expect.stringMatching(/^the stage leaves down/)],
        down: 16,
      });
    });
  });

  it('given a site failover that is running, then it offers no plan that could undo it', () => {
    const lab = openDatacenter('two-sites');
    const presenter = new Presenter(lab.engine);
    lab.inject({ kind: 'siteLoss', site: 'site:1' });
    presenter.wait(MINUTE);
    expect(presenter.choose('Fail over')).not.toBeNull();
    expect([presenter.choose(RUN_PLAN_LABEL), presenter.choose('Fail over')]).toEqual([null, null]);
  });
});

it('given replicas whose primaries are paused without their array, when the stage fails over, then all come back', () => {
  const lab = consoleOf(createEngine(productDatacenter('replica')));
  const presenter = new Presenter(lab.engine);
  lab.inject({ kind: 'arrayDown', array: 'array:1' });
  presenter.wait(5 * MINUTE);
  presenter.choose('Fail over');
  presenter.wait(10 * MINUTE);
  expect(downIn(presenter)).toEqual([]);
});

it('given machines that restart on too few nodes, when the plan is executed before any has failed, then all come back', () => {
  const lab = consoleOf(createEngine(productDatacenter('fuel-company')));
  const presenter = new Presenter(lab.engine);
  const cutBriefly = (hosts: HostId[]) => {
    for (const host of hosts) lab.inject({ kind: 'nodePowerLoss', host });
    presenter.wait(5 * SECOND);
    presenter.choose('Repair everything');
  };
  cutBriefly(['host:1', 'host:3']);
  presenter.wait(3 * MINUTE);
  cutBriefly(['host:2', 'host:4']);
  presenter.wait(170 * SECOND);
  expect(lab.state().diagnosis.machines).toMatchObject([{ blocker: { kind: 'underWay' }, isCrowded: true }]);
  expect(presenter.choose(RUN_PLAN_LABEL)?.stages).toHaveLength(1);
  presenter.wait(10 * MINUTE);
  expect(downIn(presenter)).toEqual([]);
});

// Sixteen machines that boot together are slow on an array with little I/O.
it.each([
  [2_500, false],
  [300, true],
])('given a lost site whose array has %i IOPS, then a failover is quicker: %s', (iops, expected) => {
  const sample = productDatacenter('two-sites');
  const lab = consoleOf(
    createEngine({ ...sample, arrays: sample.arrays.with(0, { ...sample.arrays[0], iops }) }),
  );
  lab.inject({ kind: 'siteLoss', site: 'site:1' });
  lab.after(5 * MINUTE);
  const [byFailover, byPlan] = ['Fail over', RUN_PLAN_LABEL].map((way) => {
    const presenter = new Presenter(fork(lab.engine));
    presenter.choose(way);
    let ms = 0;
    for (; ms < HOUR && downIn(presenter).length > 0; ms += 10 * SECOND) presenter.wait(10 * SECOND);
    return ms;
  });
  const { isQuicker, text } = answer(lab.engine, 'recoveryPlan', {}).failover!;
  expect([byFailover < byPlan, isQuicker, text.includes('quicker')]).toEqual([expected, expected, expected]);
});
