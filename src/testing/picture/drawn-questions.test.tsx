/** Whatever the headline or the answer of a question names is drawn on the Map, in the state that they claim. */
import { beforeAll, describe, expect, it } from 'vitest';
import { SECOND } from '../../simulation/domain/units.ts';
import { restoreEngine } from '../../simulation/engine/engine.ts';
import type { PartState } from '../../console/view-models/picture/part-state.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { drawnOn, withPanes, type MapName } from '../../console/features/map/testing/drawn.tsx';
import { questionFile, FAILURE_QUESTIONS } from '../../learn/questions/questions.ts';
import { replayPlansOf } from '../../simulation/what-if/history.ts';
import { Replay, type ReplayPlan } from '../../simulation/what-if/replay.ts';
import { finished } from '../../simulation/what-if/testing/histories.ts';
import { scenarioIn } from '../random-runs/case-file.ts';

withPanes();

type Question = (typeof FAILURE_QUESTIONS)[number];

/** `parts`: the state of each part, by the text that it begins with. `texts` can be read anywhere in the picture. */
type Claim = { at: number; parts: Record<string, PartState>; texts?: string[]; steps?: string[] };

const all = (state: PartState) => ({ SQL01: state, FILE01: state, DC01: state, WEB01: state });

/** Written from the answers and the headlines. `at` is in seconds. */
const CLAIMS: Record<Question['id'], { asked: Claim[]; tried: Claim }> = {
  'no-witness': {
    asked: [
      {
        at: 12,
        parts: { NODE1: 'halted', NODE2: 'failed', ...all('halted'), FILE01: 'failed', WEB01: 'failed' },
        texts: ['1 of 2 votes'],
      },
    ],
    tried: {
      at: 200,
      parts: { NODE1: 'fine', Witness: 'fine', ...all('fine') },
      texts: ['2 of 3 votes'],
    },
  },
  'two-at-once': {
    asked: [
      { at: 30, parts: { NODE1: 'atRisk', NODE2: 'failed', NODE3: 'failed' }, texts: ['1 of 3 votes'] },
    ],
    tried: { at: 450, parts: { NODE1: 'fine', NODE4: 'fine', ...all('fine') }, texts: ['3 of 3 votes'] },
  },
  'switch-failed': {
    asked: [
      {
        at: 6,
        parts: {
          LAN: 'failed',
          NODE1: 'halted',
          NODE2: 'halted',
          '1 of 3 votes': 'halted',
          ...all('halted'),
        },
      },
    ],
    tried: { at: 30, parts: { LAN: 'failed', Heartbeat: 'fine', ...all('fine') } },
  },
  'how-many-hosts': {
    asked: [
      { at: 40, parts: { NODE2: 'failed', FILE01: 'moving' }, texts: ['3 of 4 votes'] },
      {
        at: 190,
        parts: {
          NODE1: 'halted',
          NODE2: 'failed',
          NODE3: 'halted',
          NODE4: 'failed',
          ...all('halted'),
          WEB01: 'failed',
        },
        texts: ['2 of 4 votes'],
      },
    ],
    tried: { at: 400, parts: { NODE2: 'failed', NODE4: 'failed', NODE5: 'fine' }, texts: ['3 of 5 votes'] },
  },
  'failover-time': {
    asked: [
      { at: 4, parts: { NODE2: 'failed', FILE01: 'failed', WEB01: 'failed' } },
      { at: 40, parts: { NODE2: 'failed', FILE01: 'moving', WEB01: 'moving' }, texts: ['Booting'] },
      { at: 85, parts: all('fine'), texts: ['Available'] },
    ],
    tried: { at: 30, parts: { FILE01: 'moving', WEB01: 'moving' } },
  },
  'quick-migration': {
    asked: [
      { at: 10, parts: { SQL01: 'moving', 'Memory to disk': 'moving' }, steps: ['down'] },
      { at: 24, parts: { SQL01: 'moving', 'LUN-SQL01 to NODE2': 'moving' }, steps: ['handover'] },
      { at: 40, parts: { SQL01: 'moving', 'Memory from disk': 'moving' }, steps: ['up'] },
    ],
    tried: { at: 10, parts: { SQL01: 'moving', Heartbeat: 'fine' }, steps: ['across'] },
  },
  'not-enough-memory': {
    asked: [{ at: 115, parts: { NODE1: 'failed', SQL01: 'failed', DC01: 'fine' }, texts: ['No memory'] }],
    tried: { at: 200, parts: all('fine') },
  },
  'not-highly-available': {
    asked: [
      { at: 84, parts: { NODE2: 'failed', FILE01: 'failed', WEB01: 'fine' }, texts: ['Not clustered'] },
    ],
    tried: { at: 200, parts: all('fine') },
  },
  'guest-hangs': {
    asked: [{ at: 121, parts: { NODE2: 'fine', FILE01: 'failed' }, texts: ['Hung'] }],
    tried: { at: 80, parts: { FILE01: 'moving' } },
  },
  'shared-lun': {
    asked: [
      {
        at: 6,
        parts: { WEB01: 'moving', FILE01: 'moving', SHARED: 'moving' },
        texts: ['FILE01 + WEB01'],
        steps: ['down'],
      },
    ],
    tried: { at: 6, parts: { WEB01: 'moving', FILE01: 'fine', 'Memory to disk': 'moving' }, steps: ['down'] },
  },
  'four-minutes': {
    asked: [{ at: 120, parts: { NODE2: 'failed', FILE01: 'failed', SQL01: 'fine' }, texts: ['Unmonitored'] }],
    tried: { at: 120, parts: { NODE2: 'failed', ...all('fine') } },
  },
  'storage-timeout': {
    asked: [{ at: 600, parts: { NODE1: 'fine', ...all('failed') } }],
    tried: { at: 2_130, parts: all('fine') },
  },
  'power-is-back': {
    asked: [
      { at: 5, parts: { NODE1: 'failed', NODE2: 'failed' } },
      {
        at: 420,
        parts: { NODE1: 'halted', NODE2: 'halted', 'Domain controller DC01': 'halted', ...all('halted') },
        texts: ['No domain controller'],
      },
    ],
    tried: { at: 700, parts: { NODE1: 'fine', 'Domain controller DC2': 'fine', ...all('fine') } },
  },
};

const plansFor = (question: Question): [asked: ReplayPlan, tried: ReplayPlan] => {
  const plans = replayPlansOf({
    scenario: scenarioIn(questionFile(question)),
    actions: [],
    at: 0,
    shown: '',
  });
  // The original notes what each action means, which the changed run repeats.
  finished(new Replay(plans.original).run(plans.original.scenario.untilMs));
  const tried = plans.changed(question.change);
  if ('reason' in tried) throw new Error(tried.reason);
  return [plans.original, tried];
};

const at = (plan: ReplayPlan, ms: number) => {
  const replay = new Replay(plan);
  finished(replay.run(ms));
  const lab = consoleOf(restoreEngine(replay.world));
  lab.state();
  return lab;
};

/** What is drawn, in the form of the claim about it. */
const seen = (plan: ReplayPlan, map: MapName, claim: Claim): Claim => {
  const { parts, text, steps } = drawnOn(map, at(plan, claim.at * SECOND).store);
  // A disk may have the name of its virtual machine, which is drawn first.
  const stateOf = (name: string) =>
    parts.find((part) => part.text.startsWith(name) || part.text.split(':')[0] === `LUN-${name}`)?.state;
  return {
    at: claim.at,
    parts: Object.fromEntries(Object.keys(claim.parts).map((name) => [name, stateOf(name)!])),
    texts: claim.texts?.filter((one) => text.includes(one)),
    steps: steps.length > 0 ? steps : undefined,
  };
};

describe.each(FAILURE_QUESTIONS)('$id', (question) => {
  const { asked, tried } = CLAIMS[question.id];
  let plans: ReturnType<typeof plansFor>;
  beforeAll(() => {
    plans = plansFor(question);
  });

  it('given the Overview, then it shows what the answer claims', () => {
    expect(asked.map((claim) => seen(plans[0], 'full', claim))).toEqual(asked);
  });

  it('given Try, then the Map of the comparison shows what the change has added', () => {
    expect(seen(plans[1], 'compared', tried)).toEqual(tried);
  });

  it('given each of its headlines, then the picture names every host, machine, LUN and network in it', () => {
    for (const ms of [...question.sentencesAt, question.resultAt]) {
      const lab = at(plans[0], ms + 100);
      const { sentence, detail } = lab.headline();
      const { hosts, vms, luns, networks } = lab.engine.world;
      const named = [hosts, vms, luns, networks]
        .flatMap((table) => Object.values<{ id: string; name: string }>(table))
        .filter(({ name }) => new RegExp(`(?<![\\w-])${name}\\b`).test(`${sentence} ${detail}`));
      const { parts } = drawnOn('full', lab.store);
      expect(named.filter(({ id }) => !parts.some((part) => part.id === id && part.text !== ''))).toEqual([]);
    }
  });
});
