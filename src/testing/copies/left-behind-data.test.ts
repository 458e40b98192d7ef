/** What a failover left behind either returns, or is named before it is overwritten. */
import { expect, it } from 'vitest';
import { HOUR, MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { allEvents } from '../../simulation/engine/kernel/history.ts';
import { accepted } from '../../simulation/engine/testing/run.ts';
import { noteLoss, type RecordedLoss } from '../../simulation/what-if/report/losses.ts';
import { scenarioIn } from '../random-runs/case-file.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { WITH_DATA_DISK } from '../../powershell/testing/view-script/cases.ts';

it('given a disk that a failover left behind, when the machine fails back, then the report no longer counts it as lost', () => {
  const engine = createEngine(scenarioIn({ ...WITH_DATA_DISK, orders: [] }));
  engine.world.vms['vm:1'].replica!.machine.disks.pop();
  const losses: RecordedLoss[] = [];
  const failOver = () => {
    accepted(engine, 'plannedFailover', { vm: 'vm:1', shutDown: true, reverse: true, start: true });
    engine.runUntil(engine.world.now + HOUR);
    noteLoss(
      losses,
      allEvents(engine.world.history).findLast(({ kind }) => kind === 'replicaFailedOver')!,
      engine.world,
    );
    return losses.flatMap(({ missingDisks }) => missingDisks ?? []);
  };
  expect([failOver(), failOver()]).toEqual([['Data of SQL01'], []]);
});

it('given a forced failover to an old array copy, then the plan says what its resynchronization overwrites', () => {
  const engine = createEngine(productDatacenter('two-sites'));
  accepted(engine, 'injectFault', { fault: { kind: 'siteLinkLoss', siteLink: 'siteLink:1' } });
  engine.runUntil(HOUR);
  accepted(engine, 'injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  engine.runUntil(HOUR + 5 * MINUTE);
  accepted(engine, 'failOverSite', { site: 'site:1', to: 'site:2', forced: true, updateDns: true });
  engine.runUntil(2 * HOUR);
  expect(
    answer(engine, 'recoveryPlan', {})
      .stages.map(({ risk }) => risk)
      .join(),
  ).toContain('overwrites the 1 h of work that only SAN-A still has');
});
