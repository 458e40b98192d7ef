/** What Compare, *Why?*, the report and a draft calculate in a worker. A session keeps its last comparison. */
import type { SavedHistory } from '../domain/replay/comparison.ts';
import type { ShowQuestion, WhatIfTasks } from '../protocol/what-if.ts';
import { parseScenario } from '../scenario/parse.ts';
import { compareRuns } from './compare.ts';
import { proveCauses } from './contributors.ts';
import { frameOfDraft, forecastOfDraft } from './draft.ts';
import type { History } from './history.ts';
import { provenOffersFor, worstOutageOf } from './offers.ts';
import { proveChanges, outageReasonsOf } from './prove.ts';
import { runAsPart, type Replay, type InterruptibleWork } from './replay.ts';
import { buildReport } from './report/report.ts';

const SLICE_MS = 40;

const historyOf = ({ datacenter, actions, ...rest }: SavedHistory): History => {
  const read = parseScenario(datacenter);
  if (!read.ok) throw new Error(read.problems[0].reason);
  // The cast is safe: the simulation has accepted these actions.
  return { ...rest, scenario: read.scenario, actions: actions as History['actions'] };
};

export type Sides = { left: Pick<Replay, 'frameAt'>; right?: Pick<Replay, 'frameAt'> };

/** Yields the progress of `work` once for each time slice, because each yield is a message to the page. */
export function* inSlices<T>(work: InterruptibleWork<T>): InterruptibleWork<T> {
  for (;;) {
    const end = performance.now() + SLICE_MS;
    let next = work.next();
    while (!next.done && performance.now() < end) next = work.next();
    if (next.done) return next.value;
    yield next.value;
  }
}

export function* framesOf(sides: Sides | undefined, { at, transport }: ShowQuestion['show']['args']) {
  if (!sides) throw new Error('Nothing has been compared yet.');
  const left = yield* runAsPart(sides.left.frameAt(at, transport), 0, 2);
  const right = sides.right && (yield* runAsPart(sides.right.frameAt(at, transport), 1, 2));
  return { left, right };
}

export const createWhatIfTasks = (): WhatIfTasks => {
  let sides: Sides | undefined;
  return {
    worstOutage: ({ history, until }) => inSlices(worstOutageOf(historyOf(history), until)),
    offers: ({ history, until, changes }) => inSlices(provenOffersFor(historyOf(history), until, changes)),
    prove: ({ history, examined, changes }) => inSlices(proveChanges(historyOf(history), examined, changes)),
    reasons: ({ history, examined }) => inSlices(outageReasonsOf(historyOf(history), examined)),
    causes: ({ history, only, names }) => inSlices(proveCauses(historyOf(history), only, names)),
    report: ({ history, names }) => inSlices(buildReport(historyOf(history), names)),
    draftFrame: ({ text }) => frameOfDraft(text),
    draftForecast: ({ text, ...question }) => forecastOfDraft(text, question),
    *compare({ left, right, until }) {
      const other = 'kind' in right ? right : historyOf(right);
      const compared = yield* inSlices(compareRuns(historyOf(left), other, until));
      if ('reason' in compared) return compared;
      sides = compared.replays;
      return compared.comparison;
    },
    show: (args) => inSlices(framesOf(sides, args)),
  };
};
