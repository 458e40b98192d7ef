/** The replica sites that New datacenter offers. */
import { expect, it } from 'vitest';
import { isServing } from '../../simulation/domain/machines/vm-status.ts';
import { newDatacenterFileOf } from '../../simulation/domain/new-datacenter/file.ts';
import { withChange, FIRST_VALUES, type FormValues } from '../../simulation/domain/new-datacenter/values.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { checkInvariants } from '../../simulation/engine/invariants.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { DESIGNS } from '../../simulation/engine/testing/random-replicas.ts';

it.each(
  DESIGNS.flatMap((design) =>
    (['replicaHost', 'replicaCluster'] as const).map((secondSite) => [[...design, { secondSite }]]),
  ),
)('given %j, when the first site is lost, then every virtual machine can be failed over', (changes) => {
  const values = changes.reduce<FormValues>((before, change) => withChange(before, change), FIRST_VALUES);
  const read = parseScenario(newDatacenterFileOf(values));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const engine = createEngine(read.scenario);
  const vms = Object.values(engine.world.vms).map(({ id }) => id);
  expect(vms.map((vm) => engine.world.vms[vm].replica!.health)).toEqual(vms.map(() => 'Normal'));
  engine.order('injectFault', { fault: { kind: 'siteLoss', site: 'site:1' } });
  engine.runUntil(60_000);
  for (const vm of vms)
    expect(engine.order('failOverVm', { vm, point: 0, start: true })).toMatchObject({ ok: true });
  engine.runUntil(1_200_000);
  expect(vms.filter((vm) => !isServing(engine.world.vms[vm]))).toEqual([]);
  expect(checkInvariants(engine.world)).toEqual([]);
});

it('given a replica site, when a version without Hyper-V Replica is chosen, then there is one site', () => {
  const values = withChange(withChange(FIRST_VALUES, { os: '2022' }), { secondSite: 'replicaHost' });
  expect(withChange(values, { os: '2008R2' }).secondSite).toBe('none');
});
