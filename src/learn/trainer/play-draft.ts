/** Plays recorded moves to the end of a draft, as a learner would make them. */
import type { RecordedDraft, RecordedMove } from '../model/draft.ts';
import { drillLengthOf, timedMoves } from '../model/draft-moves.ts';
import { openRun, type DrillRun } from '../drill/run.ts';

export const playDraft = (draft: RecordedDraft, recorded: readonly RecordedMove[]): DrillRun => {
  const { recording } = draft;
  const { moves } = timedMoves(recording, recorded);
  const run = openRun(
    {
      ...recording,
      servicesAt: recording.disaster?.at,
      repairOf: (request) => recording.repairs.find(({ id }) => id === request)!,
    },
    [],
  );
  run.catchUp(
    { actions: moves.filter((move) => 'do' in move), repairs: moves.filter((move) => 'repair' in move) },
    recording.takeoverMs + drillLengthOf(draft),
  );
  return run;
};
