/** Draws the case of a level and a number, and finds its answer by playing it. */
import type { ClusterOs } from '../../simulation/domain/versions/cluster-os.ts';
import type {
  PracticeCase,
  CaseKey,
  PracticeStep,
  GeneratedCase,
  PracticeOutcome,
  PracticeWitness,
} from '../model/practice.ts';
import { can } from '../../simulation/domain/versions/versions.ts';
import { keyedRandom } from '../../simulation/engine/kernel/random.ts';
import { affectedHostsOf } from './case-file.ts';
import { playCase } from './play-case.ts';

type Pick = <T>(things: readonly T[]) => T;
type Level = { nodes: number[]; steps: number; kinds: PracticeStep['kind'][]; versions: ClusterOs[] };

const TODAY: ClusterOs[] = ['2022', '2025'];
const MIXED: ClusterOs[] = ['2008R2', '2016', '2025'];
const DEFAULT_KINDS: Level['kinds'] = ['powerLoss', 'powerLoss', 'witness'];

const LEVELS: Level[] = [
  { nodes: [2, 3], steps: 1, kinds: ['powerLoss'], versions: TODAY },
  { nodes: [2, 3, 4, 5], steps: 1, kinds: ['powerLoss'], versions: TODAY },
  { nodes: [3, 4, 5], steps: 2, kinds: DEFAULT_KINDS, versions: TODAY },
  { nodes: [3, 4, 5, 6], steps: 2, kinds: [...DEFAULT_KINDS, 'shutDown', 'split'], versions: MIXED },
  { nodes: [5, 6, 7, 8], steps: 3, kinds: [...DEFAULT_KINDS, 'shutDown', 'split'], versions: MIXED },
];

/** The answer is drawn first, so that no answer is right most of the time. */
const WANTED: PracticeOutcome[] = ['runs', 'runs', 'stops', 'stops', 'depends'];
const MAX_PLAYS = 8;

const between = (min: number, max: number) =>
  Array.from({ length: Math.max(1, max - min + 1) }, (_, index) => min + index);

/** At least one node is left in the end. Before the last step, fewer than half of the nodes fail at once. */
const stepsOf = (
  { steps, kinds }: Level,
  nodes: number,
  witness: PracticeWitness,
  pick: Pick,
): PracticeStep[] => {
  const drawn: PracticeStep[] = [];
  for (let left = nodes; drawn.length < steps && left > 1; left -= drawn.at(-1)!.count) {
    const isLast = drawn.length === steps - 1;
    const hasWitness = witness !== 'none' && !drawn.some(({ kind }) => kind === 'witness');
    const kind = pick(kinds.filter((one) => (one === 'witness' ? hasWitness : one !== 'split' || isLast)));
    const half = Math.floor(left / 2);
    const counts = {
      witness: [0],
      shutDown: [1],
      split: [half],
      powerLoss: isLast
        ? between(half, Math.min(half + 1, left - 1))
        : between(1, Math.floor((left - 1) / 2)),
    };
    drawn.push({ kind, count: pick(counts[kind]) });
  }
  return drawn;
};

/** No source says how two nodes count their votes after their witness has failed (R-1320), so such cases are skipped. */
const isUnsure = ({ os, nodes, steps }: PracticeCase): boolean =>
  can(os, 'dynamicQuorum') &&
  steps.some((_, step) => {
    const before = steps.slice(0, step);
    const left = before.reduce((sum, { count }) => sum - count, nodes);
    return left <= 2 && before.some(({ kind }) => kind === 'witness');
  });

const caseOf = (level: Level, pick: Pick): PracticeCase => {
  const [os, nodes] = [pick(level.versions), pick(level.nodes)];
  const witness = pick<PracticeWitness>([
    'none',
    'disk',
    'share',
    can(os, 'cloudWitness') ? 'cloud' : 'none',
  ]);
  return { os, nodes, witness, steps: stepsOf(level, nodes, witness, pick) };
};

/**
 * The node without a vote is the one with the highest number (R-1325), so the two ends are the worst and the best choice of
 * nodes. Returns null if the cluster can stop before the last step.
 */
const answered = (one: PracticeCase, pick: Pick): GeneratedCase | null => {
  const both = (['first', 'last'] as const).map((end) => playCase(one, affectedHostsOf(one, end)));
  if (both.some(({ steps }) => steps.slice(0, -1).some(({ runs }) => !runs))) return null;
  const [shown, other] = pick([both, both.toReversed()]);
  const [runs, runsOtherwise] = [shown, other].map(({ steps }) => steps.at(-1)!.runs);
  if (runs !== runsOtherwise) return { ...one, outcome: 'depends', shown, otherwise: other };
  return { ...one, outcome: runs ? 'runs' : 'stops', shown, otherwise: null };
};

export const drawCase = ({ level, number }: CaseKey): GeneratedCase => {
  let rolls = 0;
  const pick: Pick = (things) =>
    things[Math.floor(keyedRandom(String(number), 'practice', String(level), rolls++) * things.length)];
  const wanted = pick(WANTED);
  for (let plays = 1; ; plays += 1) {
    const one = caseOf(LEVELS[level - 1], pick);
    const drawn = isUnsure(one) ? null : answered(one, pick);
    if (drawn && (drawn.outcome === wanted || plays >= MAX_PLAYS)) return drawn;
  }
};
