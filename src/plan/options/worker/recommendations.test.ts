/**
 * The record of what each sample is advised to do. It shows that a design or a price has changed, not that it is right. After
 * an intended change, run `npm run unit:thorough -- recommendations -u`, and explain the difference in the commit.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { costVerdictOf } from '../model/text.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { decide } from './search.ts';
import { DesignComparison } from './table.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';

const recordOf = async (sample: string): Promise<string> => {
  const comparison = DesignComparison.of({ saved: savedAtStart(productDatacenter(sample)) });
  if (!comparison) return `${sample}\n  no virtual machines\n`;
  const lines = [sample];
  // An owner has all designs that a buyer has, so one list serves both.
  for (const alreadyOwned of [true, false])
    for (const { label, targets } of Object.values(PRESETS)) {
      const result = await decide(comparison, { targets, alreadyOwned });
      const { design, bill } = (result.recommended ?? result.closest)!;
      lines.push(
        `  ${label}, ${alreadyOwned ? 'owned' : 'new'}: ${costVerdictOf(result).headline}`,
        `    ${design.equipment}: ${bill.now} now + ${bill.perYear} a year = ${bill.total}`,
      );
    }
  return `${lines.join('\n')}\n`;
};

const SAMPLES = readdirSync('public/datacenters')
  .toSorted()
  .map((file) => file.replace('.json', ''));

/** No machines, Windows Server 2008, an array, a pool, and two sites. */
const ONE_OF_EACH_KIND = ['bare-hosts', 'two-node', 'cloud-witness', 'hyperconverged', 'four-in-two-sites'];

const RECORD = 'testing/recommendations.txt';

const expectWholeRecord = async () => {
  const records: string[] = [];
  for (const sample of SAMPLES) records.push(await recordOf(sample));
  await expect(records.join('\n')).toMatchFileSnapshot(RECORD);
};

it('given each sample and each preset of targets, then the design and its price are those on record', async () => {
  if (IS_THOROUGH) return expectWholeRecord();
  // No snapshot here, because `-u` would then renew only a part of the record.
  const kept = readFileSync(new URL(RECORD, import.meta.url), 'utf8').split(/(?<=\n)\n/);
  expect(kept.map((record) => record.split('\n')[0])).toEqual(SAMPLES);
  for (const sample of ONE_OF_EACH_KIND) expect(await recordOf(sample)).toBe(kept[SAMPLES.indexOf(sample)]);
}, 900_000);
