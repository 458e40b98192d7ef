/** The queries and actions that the drill editor runs on the open datacenter. */
import type { Recording, Takeover } from '../../model/draft.ts';
import { FNV_START, fold } from '../../../simulation/domain/text/text-hash.ts';
import type { DrillEditorService } from '../../views/trainer/editor-service.ts';
import { askTrainer } from '../../trainer/client.ts';
import type { RecordedHistory } from '../../trainer/record.ts';
import type { DatacenterFiles } from '../../../console/datacenters/datacenter-files.ts';
import { valueOrThrow } from '../../../console/datacenters/my-datacenters.ts';
import { beginDrill } from './begin-drill.ts';
import { jsonBlob, saveDrill } from './saved-drills.ts';

const NOT_REPEATABLE =
  'A part of the history of this datacenter is missing or comes from another version, so it cannot be played again. Choose File, Start over.';
const LOST_TAKEOVER =
  'The open datacenter no longer contains the moment at which the learner takes over. Choose Return to the takeover.';

const takeoverIn = ({ scenario, actions }: RecordedHistory, at: number, count: number): Takeover => {
  const names = [...scenario.hosts, ...scenario.vms].map(({ name }) => name);
  const text = JSON.stringify([scenario.seed, names, actions.slice(0, count)]);
  return { at, actions: count, sum: fold(text, FNV_START) };
};

const contains = (history: RecordedHistory, { at, actions, sum }: Takeover): boolean =>
  takeoverIn(history, at, actions).sum === sum &&
  history.at >= at &&
  (history.actions[actions]?.at ?? at) >= at;

export const createWorkshop = ({ exercises, mine }: DatacenterFiles): DrillEditorService => {
  const { link } = exercises;
  const history = async (): Promise<RecordedHistory> => {
    const { scenario, past } = valueOrThrow(
      await link.ask('saved', { withState: false, testsActions: true }),
    );
    if (!past.exact) throw new Error(NOT_REPEATABLE);
    // Drops `gesture`. An action gets that field only when a second one joins its gesture, which must not change the
    // checksum of a takeover.
    const actions = past.actions.flatMap((saved) => {
      const { gesture: _, ...action } = saved;
      return action.order === undefined ? [action] : [];
    });
    return { scenario, at: past.at, actions };
  };
  const pause = async () => void valueOrThrow(await link.transport({ kind: 'pause' }));
  const returnTo = async ({ scenario, takeoverMs }: Recording): Promise<Takeover> => {
    const untilMs = Math.max(scenario.untilMs, ...scenario.orders.map(({ at }) => at));
    valueOrThrow(await mine.open({ scenario: { ...scenario, untilMs }, past: null }, true));
    await pause();
    const opened = await history();
    if (takeoverMs > opened.at)
      valueOrThrow(await link.transport({ kind: 'advance', ms: takeoverMs - opened.at }));
    return takeoverIn(opened, takeoverMs, 0);
  };
  return {
    pause,
    returnTo,
    record: async (given) => {
      const now = await history();
      const takeover = given ?? takeoverIn(now, now.at, now.actions.length);
      if (!contains(now, takeover)) throw new Error(LOST_TAKEOVER);
      return { takeover, recording: await askTrainer('record', [now, takeover]) };
    },
    proposeChecks: (draft) => askTrainer('proposeChecks', [draft]),
    proposeSigns: (draft, moves) => askTrainer('proposeSigns', [draft, moves]),
    tryOut: (draft) => askTrainer('tryDraft', [draft]),
    begin: (file, keep) => beginDrill(exercises, file, keep),
    keep: async (file, draft) => {
      const read = await askTrainer('readDrill', [jsonBlob(file)]);
      return read.ok && saveDrill(read, draft);
    },
  };
};
