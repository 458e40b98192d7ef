/**
 * The record of what each sample is advised to do. It shows that a design or a price has changed, not that it is right. After
 * an intended change, run `npm run unit:thorough -- recommendations -u`, and explain the difference in the commit.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { PRESETS } from '../../../simulation/domain/targets/targets.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';
import { bestIn } from '../model/comparison.ts';
import { optionsOf, changesIn } from './testing/exports.ts';
import { verdictOfOption } from '../model/text.ts';

const recordOf = (sample: string): string => {
  const setup = productDatacenter(sample);
  if (setup.vms.length === 0) return `${sample}\n  no virtual machines\n`;
  const lines = [true, false].flatMap((alreadyOwned) =>
    Object.values(PRESETS).map(({ label, targets }) => {
      const best = bestIn(optionsOf(setup, { targets, alreadyOwned }, true))!;
      const { now, perYear, total } = best.bill;
      return `  ${label}, ${alreadyOwned ? 'owned' : 'new'}: ${verdictOfOption(best)}, ${now} now + ${perYear} a year = ${total}\n    ${changesIn(best).join('; ') || 'No change'}`;
    }),
  );
  return `${[sample, ...lines].join('\n')}\n`;
};

const SAMPLES = readdirSync('public/datacenters')
  .toSorted()
  .map((file) => file.replace('.json', ''));

/** No machines, Windows Server 2008, a pool, and two sites. */
const ONE_OF_EACH_KIND = ['bare-hosts', 'two-node', 'hyperconverged', 'four-in-two-sites'];

const RECORD = 'testing/recommendations.txt';

const expectWholeRecord = () => expect(SAMPLES.map(recordOf).join('\n')).toMatchFileSnapshot(RECORD);

it('given each sample and each preset of targets, then the design and its price are those on record', async () => {
  if (IS_THOROUGH) return expectWholeRecord();
  // No snapshot here, because `-u` would then renew only a part of the record.
  const kept = readFileSync(new URL(RECORD, import.meta.url), 'utf8').split(/(?<=\n)\n/);
  expect(kept.map((record) => record.split('\n')[0])).toEqual(SAMPLES);
  for (const sample of ONE_OF_EACH_KIND) expect(recordOf(sample)).toBe(kept[SAMPLES.indexOf(sample)]);
}, 900_000);
