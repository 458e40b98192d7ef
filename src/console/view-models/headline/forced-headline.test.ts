import { expect, it } from 'vitest';
import { accepted } from '../../../simulation/engine/testing/run.ts';
import { openDatacenter } from '../testing/datacenter.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';

it('given quorum forced beside a running cluster, then the headline mentions two clusters, also after they met', () => {
  const lab = openDatacenter('cloud-witness');
  const [{ name }] = Object.values(lab.engine.world.clusters);
  const host = Object.values(lab.engine.world.nodes).at(-1)!;
  lab.inject({ kind: 'partition', host: host.host });
  lab.after(8 * 60_000);
  accepted(lab.engine, 'forceQuorum', { host: host.host });
  lab.after(120_000);
  expect(lab.headline()).toMatchObject({
    sentence: `${name} is running as two clusters.`,
    detail: expect.stringContaining(`Quorum was forced on ${host.name}.`),
  });
  expect(lab.explanations()).toContain('stop its cluster service before the connection returns');
  expect(answer(lab.engine, 'recoveryPlan', {}).stages).toEqual([]);
  accepted(lab.engine, 'healFault', { fault: 'fault:1' });
  lab.after(30 * 60_000);
  expect(lab.overviewHeadline()).toMatchObject({
    tone: 'warning',
    detail: `${name} ran as two clusters, and the forced side took over.`,
  });
  accepted(lab.engine, 'pauseNode', { host: host.host });
  expect(JSON.stringify(lab.overviewHeadline())).not.toContain('two clusters');
});
