import { expect, it } from 'vitest';
import { answer } from '../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../simulation/engine/engine.ts';
import { parseScenario } from '../../simulation/scenario/parse.ts';
import { fileWith } from '../../simulation/scenario/testing/small-file.ts';
import { checkWarnings } from '../sweep/checks/warnings.ts';

it('given a file with a replica on a witness disk, then it opens with a warning, until the replication is removed', () => {
  const read = parseScenario(
    fileWith(
      ['clusters[0].os', '2022'],
      ['clusters[0].replicaBroker', 'BROKER1'],
      ['hosts[2].os', '2022'],
      ['hosts[2].replicaServer', { lun: 'LUN2' }],
      ['vms[0].replica', { to: 'ALONE', lun: 'Witness' }],
    ),
  );
  if (!read.ok) throw new Error(read.problems[0].reason);
  const engine = createEngine(read.scenario);
  const warnings = () =>
    answer(engine, 'diagnosis', {})
      .warnings.map(({ text }) => text)
      .join();
  expect(warnings()).toContain('The witness disk of CLUSTER1 holds the replica of SQL01');
  expect(checkWarnings(engine).wrong).toEqual([]);
  engine.order('removeVmReplication', { vm: 'vm:1' });
  expect(warnings()).not.toContain('witness');
});
