/** A user with a random export answers only what Options asks. */
import { expect, it } from 'vitest';
import { PRESETS } from '../../../../simulation/domain/targets/targets.ts';
import { RENEWAL } from '../../../inventory-facts/model/fact.ts';
import type { Inquiry } from '../../model/questions/inquiry.ts';
import { keyedRandomSequence } from '../../../../simulation/engine/kernel/random.ts';
import { sampleSize, IS_THOROUGH } from '../../../../testing/sample-size.ts';
import { collected, designOf, wholeExport } from '../../../risks/worker/testing/inventories.ts';
import { hostRows, machineRows, type Row, sheetOf, withQuestions, optionsOf } from '../testing/exports.ts';
import { orderOf } from './trials.ts';
import { findOutFor, missedBy } from '../../model/comparison.ts';

type Pick = <T>(...all: readonly T[]) => T;

const without = (rows: readonly Row[], ...headings: string[]): string =>
  sheetOf(
    rows.map((row) => Object.fromEntries(Object.entries(row).filter(([key]) => !headings.includes(key)))),
  );

const siteOf = (pick: Pick) => {
  const hosts = Array.from({ length: pick(2, 3, 4) }, (_, i) => `h${i}`);
  const length = pick(2, 3) * hosts.length;
  const guests = Array.from({ length }, (_, i) => ({
    name: `srv${i}`,
    host: hosts[i % hosts.length],
    size: pick(8, 16, 48),
  }));
  return { hosts, hostSize: 256, guests };
};

const SYSTEM = 'OS according to the configuration file';

const EXPORTS: Record<string, (pick: Pick) => string[]> = {
  complete: (pick) => wholeExport(siteOf(pick)),
  'two sheets': (pick) => {
    const count = pick(2, 3, 4);
    return [
      without(
        machineRows(2 * count, count, { Memory: pick(8_192, 49_152, 98_304) }),
        pick('', 'Powerstate', 'CPUs', 'Provisioned MiB', SYSTEM, 'Host'),
      ),
      without(
        hostRows(count, { 'CPU usage %': pick(10, 45) }),
        pick('', '# Cores', '# Memory', 'CPU usage %', '# CPU'),
      ),
    ];
  },
  list: (pick) => {
    const rows = Array.from({ length: pick(4, 9) }, (_, i) => ({
      Name: `srv${i}`,
      State: 'Running',
      vCPU: pick(2, 4, 8),
      'RAM (GB)': pick(4, 16, 32),
      'Disk (GB)': pick(100, 500),
      OS: 'Windows Server 2022',
      Host: `h${i % 2}`,
    }));
    return [without(rows, pick('Host', 'Host', ''), pick('', 'State', 'vCPU', 'Disk (GB)', 'OS'))];
  },
  collector: (pick) => [collected(siteOf(pick))],
};

const kinds = Object.keys(EXPORTS);
/** The fixed sample is a small complete export. */
const numbers = IS_THOROUGH ? Array.from({ length: 48 }, (_, i) => i) : [4];
const cases = numbers.map((i) => [kinds[i % kinds.length], `facts-${i}`]);

it.each(cases)(
  'given a %s export of %s, when its questions are answered, then its paper is signed within the range, whatever was not asked',
  async (kind, seed) => {
    const draw = keyedRandomSequence(seed, 'facts', 'test');
    const pick: Pick = (...all) => all[Math.floor(draw() * all.length)];
    const files = EXPORTS[kind](pick);
    const wishes = {
      targets: pick(PRESETS.basic, PRESETS.standard, PRESETS.standard, PRESETS.critical).targets,
    };
    const importWith = async (answers: Row) => {
      const { scenario, inventory } = await designOf(files, answers);
      const quote = RENEWAL in answers && {
        money: { ...scenario.money, renewalQuote: Number(answers[RENEWAL]) },
      };
      return {
        scenario: { ...scenario, ...quote },
        origin: { inventory, choices: { answers, leftOut: [] } },
      };
    };
    const askWith = async (answers: Row) => {
      const { scenario, origin } = await importWith(answers);
      return withQuestions(scenario, wishes, origin);
    };
    const answers: Row = {};
    let ranges: Inquiry['ranges'][] = [];
    let result = await askWith(answers);
    while (result.inquiry!.questions.length > 0) {
      const { questions } = result.inquiry!;
      ranges.push(result.inquiry!.ranges);
      for (const { fact } of questions.slice(0, 3)) {
        expect(answers).not.toHaveProperty([fact.key]);
        answers[fact.key] =
          'options' in fact || draw() < 0.25 ? pick<string | number>(...fact.plausible) : fact.suggestion;
        // A range holds for our estimates.
        if (!('options' in fact) && answers[fact.key] !== fact.suggestion) ranges = [];
      }
      result = await askWith(answers);
    }
    const { recommended, closest, inquiry } = result;
    const total = recommended?.bill.total ?? NaN;
    const unasked = inquiry!.facts.flatMap((it) => (it.origin === 'assumed' && !it.isChoice ? it : []));
    const otherOrders = [];
    for (let round = 0; round < sampleSize(2, 4); round += 1) {
      const some = unasked.filter(() => draw() < 0.7);
      const others = Object.fromEntries(some.map((it) => [it.key, pick<string | number>(...it.plausible)]));
      const then = optionsOf((await importWith({ ...answers, ...others })).scenario, wishes, true);
      if (orderOf(then) !== orderOf(result)) otherOrders.push(others);
    }
    expect({
      answers,
      isTooMany: kind === 'complete' && Object.keys(answers).length > 4,
      isDeadEnd: recommended ? findOutFor(recommended, result).length > 0 : missedBy(closest!).length === 0,
      missedRanges: ranges
        .flatMap((it) => (recommended && it[recommended.key]) ?? [])
        .flatMap((it) => (total < it.low || total > it.high ? { ...it, total } : [])),
      hasTriedOthers: unasked.length > 0,
      otherOrders,
    }).toEqual({
      answers,
      isTooMany: false,
      isDeadEnd: false,
      missedRanges: [],
      hasTriedOthers: true,
      otherOrders: [],
    });
  },
);
