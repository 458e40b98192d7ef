import { expect, it } from 'vitest';
import { HOUR } from '../../../../simulation/domain/units.ts';
import { designOf } from '../testing/inventories.ts';
import { tableOf } from './testing/tables.ts';
import { cellText } from '../../model/table/text.ts';

const LIST = 'VM,Host,Memory GB\nLedger,N1,50\nTill,N2,50';

const played = async (answers: Record<string, number>) => {
  const { scenario, review } = await designOf([LIST], answers);
  const table = tableOf(scenario);
  const [cell] = table.columns.host!.cells;
  const sentences = table.assumptions.map(({ label, value }) => `${label} ${value}`.replaceAll(/\s/g, ' '));
  return { scenario, review, cell, sentences, shown: cellText(cell) };
};

it('given an import without sizes of disks and hosts, then the file marks them, and the table names them', async () => {
  const { scenario, cell, shown, sentences } = await played({});
  expect(scenario.vms[0].assumed).toEqual(['app', 'guest', 'vcpus', 'diskMB']);
  expect(scenario.hosts[0].assumed).toEqual(['ramMB', 'logicalCpus']);
  expect(sentences.slice(0, 3)).toEqual([
    'The memory of 2 hosts is 64 GB each',
    'The disk size of 2 machines is 40 GB each',
    expect.stringMatching(/^The import guessed the .*domain controller/),
  ]);
  expect(cell.downtimeMs).toBeGreaterThan(HOUR);
  expect(shown.time).toBe('Cannot tell');
});

it('given the same sizes as answers, then neither the assumptions nor the result call them assumed', async () => {
  const { key } = (await played({})).review.questions.find((it) => it.key.startsWith('host-size'))!;
  const { cell, shown, sentences } = await played({ [key]: 64, 'disk-size': 40 });
  expect(sentences.filter((it) => /memory|disk size/.test(it))).toEqual([]);
  expect(cell.downtimeMs).toBeGreaterThan(HOUR);
  expect(shown.loss).toBeNull();
});
