/** What the console says after several faults, repairs and actions. */
import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../domain/units.ts';
import { isServing } from '../domain/machines/vm-status.ts';
import { createEngine } from '../engine/engine.ts';
import { runTimedAction } from '../engine/wiring/by-name.ts';
import { randomHistory } from '../engine/testing/random-history.ts';
import { FAILURE_QUESTIONS, questionFile } from '../features/questions/questions.ts';
import { createPlayer } from '../replay/play/player.ts';
import { parseScenario } from '../scenario/parse.ts';
import { PRODUCT_DATACENTERS } from '../testing/product-datacenters.ts';
import { sampleSize } from '../testing/sample-size.ts';
import { consoleOf } from './testing/datacenter.ts';
import { contradictions, consoleTextsOf } from '../testing/sweep/checks/sentences.ts';

describe('random histories', () => {
  it('given a random instant, then votes and counts agree, no text has an id, and no button is refused', () => {
    const wrong = Array.from({ length: sampleSize(60, 2_000) }, (_, i) => `plan-${i}`).flatMap((seed) => {
      const { engine } = randomHistory(seed, PRODUCT_DATACENTERS);
      return contradictions(consoleTextsOf(engine), engine).map((what) => `${seed}: ${what}`);
    });
    expect(wrong).toEqual([]);
  });
});

/** The reason that each answer gives, and from when on it is the reason. */
const REASONS: Record<(typeof FAILURE_QUESTIONS)[number]['id'], [RegExp, number?]> = {
  'no-witness': [/not a majority|only 1 of 2 votes.*no witness/],
  'switch-failed': [/cannot reach each other because the LAN network is down/],
  'how-many-hosts': [/not a majority|only 2 of 4 votes.*NODE2 and NODE4 have no power/, 3 * MINUTE],
  'two-at-once': [/not a majority|only 1 of 3 votes.*NODE2 and NODE3 have no power/],
  'failover-time': [/no longer receives? heartbeats|restarting/],
  'quick-migration': [/Quick migration: (saving memory|changing the owner|restoring memory)/],
  'not-enough-memory': [
    /(SQL01|SQL01 is unavailable\. It) needs 4 GB of memory, but NODE2 has only \d\.\d GB free/,
  ],
  'not-highly-available': [/(FILE01|FILE01 is unavailable\. It) is not highly available/],
  'guest-hangs': [/FILE01 .* It is hung, but the cluster checks only that it is running/],
  'shared-lun': [/FILE01 is on the same LUN as WEB01/],
  'four-minutes': [/no longer receives? heartbeats|Unmonitored: the cluster is waiting for NODE2|restarting/],
  'storage-timeout': [/MD3000i|CSV1|restarting/],
  'power-is-back': [/domain controller.* DC01 is a virtual machine that the cluster itself has to start/],
};

describe('the questions', () => {
  it.each(FAILURE_QUESTIONS)(
    'given $id, then while a machine is down, the headline names the reason of the answer',
    (question) => {
      const read = parseScenario(questionFile(question));
      if (!read.ok) throw new Error(read.problems[0].reason);
      const engine = createEngine(read.scenario);
      const lab = consoleOf(engine);
      const steps = read.scenario.orders.map((order) => ({
        at: order.at,
        take: () => void runTimedAction(engine, order),
      }));
      const player = createPlayer(engine, steps);
      const [reason, from = 0] = REASONS[question.id];
      const seen = new Set<string>();
      for (
        let at = from + SECOND;
        at <= read.scenario.untilMs;
        at += at < from + MINUTE ? SECOND : 10 * SECOND
      ) {
        player.runUntil(at);
        if (Object.values(engine.world.vms).every(isServing)) continue;
        const { sentence, detail } = lab.headline();
        seen.add(`${sentence} ${detail}`);
      }
      expect(seen.size).toBeGreaterThan(0);
      expect([...seen].filter((text) => !reason.test(text))).toEqual([]);
    },
  );
});
