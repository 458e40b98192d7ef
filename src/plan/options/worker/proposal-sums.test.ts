import { beforeAll, describe, expect, it } from 'vitest';
import { unitsText } from '../model/conditions.ts';
import { openedFile } from '../model/opened.ts';
import { type Recommendation } from '../model/recommend.ts';
import { decisionOf } from '../model/text.ts';
import { keyedRandomSequence } from '../../../simulation/engine/kernel/random.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { savedAtStart } from '../../risks/worker/job.ts';
import { designOf } from '../../risks/worker/testing/inventories.ts';
import { alike, measured } from '../../risks/worker/testing/measured.ts';
import { jobOf } from './open.ts';
import { DesignComparison } from './table.ts';
import { proposalFor } from './testing/exports.ts';

const importOf = async (seed: string, renewal?: number) => {
  const draw = keyedRandomSequence(seed, 'proposal', 'test');
  const pick = <T>(...all: T[]): T => all[Math.floor(draw() * all.length)];
  const clusters = pick(['Main'], ['North', 'South']).map((name) => {
    const one = alike({
      name,
      hosts: pick(2, 3, 4),
      each: pick(1, 3),
      size: pick(4, 26, 50),
      cpu: pick(10, 60),
      used: 50,
    });
    one.hosts[0].local = pick(0, 0, 1);
    return { ...one, isVsan: pick(false, false, true) };
  });
  const money = {
    termYears: pick(3, 5),
    quote: pick(0, 0, 90_001),
    renewalQuote: renewal ?? pick(0, 3_000, 40_000),
  };
  const { scenario } = await designOf(measured(clusters));
  return { ...scenario, money };
};

const proposalOf = async (seed: string, renewal?: number): Promise<Recommendation> =>
  proposalFor(await importOf(seed, renewal), { keepsStorage: false });

const numberIn = (text: string): number => Number(text.replace('−', '-').replaceAll(/[$,]/g, ''));

describe.each(Array.from({ length: sampleSize(2, 40) }, (_, i) => `proposal-${i + 1}`))(
  'given the export of %s',
  (seed) => {
    let result: Recommendation;
    beforeAll(async () => void (result = await proposalOf(seed)), 0);

    it('then the printed units at their prices add up to each bill', () => {
      for (const column of result.all) {
        const { bill, design } = column;
        expect(Math.round(bill.now) + result.years * Math.round(bill.perYear)).toBe(bill.total);
        const units = [...unitsText(bill, '$').matchAll(/: ([\d.]+)\s×\s(\$[\d,]+)/g)];
        const sum = sumOf(units, ([, quantity, price]) => Number(quantity) * numberIn(price));
        // Unit prices are printed in whole dollars.
        expect(Math.abs(sum - bill.now), `design ${design.id}`).toBeLessThan(
          3 + sumOf(units, ([, it]) => Number(it) / 2),
        );
      }
    });

    it('then each design on Hyper-V opens at its price', async () => {
      const job = { saved: savedAtStart(await importOf(seed)) };
      for (const recommended of result.all.filter(({ key }) => key !== 'stay')) {
        const {
          design: { id, source },
          bill,
        } = recommended;
        const file = source.kind !== 'open' && source.scenario;
        const opened = file
          ? { saved: savedAtStart(openedFile(file, { ...result, recommended })) }
          : jobOf(job, source);
        const { now, perYear } = DesignComparison.of(opened)!.table.designs[0].bills.owned;
        expect(`${id} ${now} ${perYear}`).toBe(`${id} ${bill.now} ${bill.perYear}`);
      }
    });

    it('then each design is priced on both platforms', () => {
      const [staying, moving] = [true, false].map((is) =>
        result.all.filter(({ key }) => (key === 'stay') === is),
      );
      expect(staying.map(({ design }) => design.source)).toEqual(moving.map(({ design }) => design.source));
    });

    it('then a quote at the stated limit reverses the decision, and one just short of it does not', async () => {
      const stays = result.recommended!.key === 'stay';
      const staysAt = async (quote: number) => (await proposalOf(seed, quote)).recommended!.key === 'stay';
      const [, limit] = /(?:over|under) (\S+) a year|No discount/.exec(decisionOf(result)!.detail)!;
      expect(await staysAt(limit ? numberIn(limit) : 1)).toBe(Boolean(limit) && !stays);
      expect(await staysAt(limit ? numberIn(limit) + (stays ? -20 : 20) : 1)).toBe(stays);
    });
  },
);
