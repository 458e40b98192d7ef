/** A node that runs by force on the far side of a cut link, beside nodes that have quorum (F-40). */
import { expect, it } from 'vitest';
import { MINUTE } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { memoryReserve } from '../../simulation/engine/checks/memory-reserve.ts';
import { accepted, hostNamed, kill } from '../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../../console/view-models/testing/datacenter.ts';

const cutOff = () => {
  const lab = openDatacenter('four-in-two-sites');
  lab.inject({ kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  lab.after(2 * MINUTE);
  const host = hostNamed(lab.engine, 'HV-B1');
  const force = () => (accepted(lab.engine, 'forceQuorum', { host }), lab.after(MINUTE));
  return { ...lab, host, force };
};

it('given that it is yet to be forced, then the forecast does not say that the cluster keeps quorum', () => {
  const { engine, host } = cutOff();
  expect(answer(engine, 'actionForecast', { action: 'forceQuorum', host })).toMatchObject({
    quorum: { outcome: 'unknown', blurredBy: 'split' },
  });
});

it('given that it runs, then its memory is no reserve of the others', () => {
  const { engine, force } = cutOff();
  force();
  expect(memoryReserve(engine.world, 'cluster:1').up).toEqual(['HV-A1', 'HV-A2']);
});

it('given that it runs, when the others arbitrate for the witness, then it continues', () => {
  const { engine, host, force, after } = cutOff();
  force();
  kill(engine, 'HV-A1');
  after(MINUTE);
  const { hosts, nodes } = engine.world;
  expect(['HV-A2', 'HV-B1'].map((name) => nodes[hosts[hostNamed(engine, name)].node!].phase.kind)).toEqual([
    'active',
    'active',
  ]);
  expect(hosts[host].vms).toEqual([]);
});
