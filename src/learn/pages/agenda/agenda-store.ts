/**
 * The agendas of all learners at this browser, and whose this window shows. A window knows its learner only after it has
 * asked, or a learning platform has said so. A result counts for the agenda in which its lesson or drill was begun.
 */
import { useEffect } from 'react';
import { create } from 'zustand';
import { newKey } from '../../../api/new-key.ts';
import {
  markIn,
  mergedAgenda,
  type Agenda,
  type Mark,
  type SavedAgenda,
  type SavedAttempt,
} from '../../model/agenda.ts';
import { COURSE } from '../../model/course.ts';
import { plainName } from '../../model/result.ts';
import { cleanLine } from '../../../simulation/domain/names.ts';
import { forgetEarlierAgenda, getProgress } from '../../views/progress-store.ts';
import { makingSpace } from '../../../lib/browser/disk-space.ts';
import {
  deleteAgenda,
  isOnPlatform,
  laterOwner,
  ownFolder,
  readAgendas,
  writeAgendas,
  type StoredAgendas,
} from './agenda-database.ts';
import { earlierAgendaId, earlierAgendaIn } from './earlier-agenda.ts';
import { browserLearnerId } from './learner-id.ts';

export type OfferedAgenda = Pick<Agenda, 'title' | 'items' | 'datacenter'>;

type Agendas = StoredAgendas & {
  isLoaded: boolean;
  /** False after the browser has refused a write. */
  isStored: boolean;
  /** The id of this window's agenda, or null for a learner without one. */
  chosen: string | null | undefined;
  /** The agenda of the HTML file that this page is. */
  offered?: OfferedAgenda;
};

export const useAgendas = create<Agendas>(() => ({
  agendas: [],
  owner: undefined,
  isLoaded: false,
  isStored: true,
  chosen: undefined,
}));

const { getState, setState } = useAgendas;

export const agendaWithId = (id: string | null | undefined, { agendas } = getState()) =>
  agendas.find((one) => one.id === id);

export const chosenAgenda = (state = getState()): SavedAgenda | undefined =>
  agendaWithId(state.chosen, state);

let lastOperation: Promise<unknown> = Promise.resolve();

const inTurn = <T>(operation: () => Promise<T>): Promise<T> => {
  const done = lastOperation.then(operation);
  lastOperation = done.catch(() => {});
  return done;
};

/** The ids of the agendas that have changed since they were stored. */
const changed = new Set<string>();

const write = (): Promise<void> =>
  inTurn(async () => {
    const { agendas: all, owner } = getState();
    const agendas = all.filter(({ id }) => changed.delete(id));
    try {
      await makingSpace(() => writeAgendas({ agendas, owner }));
    } catch (error) {
      for (const { id } of agendas) changed.add(id);
      setState({ isStored: false });
      throw error;
    }
    if (agendas.some(({ id }) => id === earlierAgendaId())) forgetEarlierAgenda();
    setState({ isStored: true });
  });

/** An attempt quotes its datacenter, which was open, so a local file holds it back whenever it holds that. */
const store = (): void => {
  if (globalThis.heldWrites?.mustHold()) globalThis.heldWrites.hold('agendas', write);
  else write().catch(() => {});
};

const joined = (older: readonly SavedAgenda[], newer: readonly SavedAgenda[]): SavedAgenda[] => {
  const byId = new Map(older.map((one) => [one.id, one]));
  for (const one of newer) byId.set(one.id, mergedAgenda(byId.get(one.id), one));
  return [...byId.values()];
};

/** Adds an agenda, or changes one. Marks, starts and attempts add to those that it has. */
export const changeAgenda = (id: string, changes: Partial<SavedAgenda>): void => {
  const blank = { id, title: '', items: [], attempts: [], starts: {}, begunAt: new Date().toISOString() };
  changed.add(id);
  setState({ agendas: joined(getState().agendas, [{ ...(agendaWithId(id) ?? blank), ...changes }]) });
  store();
};

/** A reload keeps the learner, and a new window asks again. */
const choiceKey = () => `failover-lab learner ${ownFolder()}`;

const rememberedChoice = (): Agendas['chosen'] => {
  try {
    const id = sessionStorage.getItem(choiceKey());
    return id === 'none' ? null : agendaWithId(id)?.id;
  } catch {
    return undefined;
  }
};

/** Makes an agenda that of this window, with the items of `offered`. Without an id, the window asks again. */
export const chooseAgenda = (chosen: Agendas['chosen'], offered?: OfferedAgenda): void => {
  if (chosen && offered)
    changeAgenda(chosen, { title: offered.title, items: offered.items, datacenter: offered.datacenter });
  setState({ chosen });
  try {
    sessionStorage.setItem(choiceKey(), chosen === null ? 'none' : (chosen ?? ''));
  } catch {
    // The window asks again after a reload.
  }
};

/** Reads what is stored, which includes the work of other windows. */
export const loadAgendas = async (): Promise<void> => {
  const stored = await inTurn(readAgendas).catch(() => ({ agendas: [], owner: undefined }));
  const { agendas, owner, isLoaded } = getState();
  setState({ agendas: joined(stored.agendas, agendas), owner: laterOwner(stored.owner, owner) });
  if (isLoaded) return;
  const earlier = earlierAgendaIn(getProgress());
  if (earlier) {
    setState({ owner: getState().owner ?? { agenda: earlier.id, since: 0 } });
    changeAgenda(earlier.id, mergedAgenda(earlier, agendaWithId(earlier.id) ?? earlier));
  }
  setState({ isLoaded: true, chosen: getState().chosen ?? rememberedChoice() });
};

export const offerAgenda = async (offered: OfferedAgenda): Promise<void> => {
  await loadAgendas();
  setState({ offered });
  chooseAgenda(getState().chosen, offered);
};

export const beginAgenda = (name: string, offered: OfferedAgenda): void => {
  const [id, learner] = [newKey(), cleanLine(name)];
  const hasNamesake = getState().agendas.some((one) => plainName(one.learner ?? '') === plainName(learner));
  changeAgenda(id, { learner, learnerId: hasNamesake ? id : browserLearnerId() });
  chooseAgenda(id, offered);
};

/**
 * Makes an attempt of a learning platform the agenda of this window. If the platform resumes one, the agenda gets the
 * files for Hand in from it, but no marks. An attempt that an earlier version began has no id.
 */
export const enterAttempt = async (
  entered: Partial<SavedAgenda> & { id: string },
  resumed: { attempt: string | undefined } | null,
): Promise<void> => {
  await loadAgendas();
  const before = resumed && agendaWithId(resumed.attempt ?? earlierAgendaId());
  changeAgenda(entered.id, {
    ...entered,
    ...(before && { attempts: before.attempts, starts: before.starts }),
  });
  const { owner } = getState();
  const takesOver = resumed && resumed.attempt === undefined && owner?.item === undefined;
  setState({ chosen: entered.id, ...(takesOver && { owner: { agenda: entered.id, since: 0 } }) });
};

export const removeChosenAgenda = async (): Promise<void> => {
  const { id } = chosenAgenda()!;
  await inTurn(() => deleteAgenda(id)).catch(() => {});
  if (id === earlierAgendaId()) forgetEarlierAgenda();
  setState({ agendas: getState().agendas.filter((one) => one.id !== id) });
  chooseAgenda(null);
};

/** The open lesson or drill. `turn` tells its starts apart, and a finished one has its `result`. */
export type OpenItem = {
  item: string;
  turn: number;
  isAtStart: boolean;
  result?: { mark: Mark; attempt?: Omit<SavedAttempt, 'attempts'> } | undefined;
};

export const isBegunHere = ({ owner, chosen }: Agendas, { item, turn }: Pick<OpenItem, 'item' | 'turn'>) =>
  owner !== undefined && owner.agenda === chosen && owner.item === item && owner.turn === turn;

type StartedAttempt = Pick<OpenItem, 'item' | 'turn'>;

/** Returns the agenda on which an attempt at a drill was begun. */
const agendaOfAttempt = ({ agendas }: Agendas, { item, turn }: StartedAttempt) =>
  agendas.find(({ turns }) => markIn(turns, item) === turn);

/** Whether an attempt at a drill belongs to another learner at this computer, to whom it must be left. */
export const isOfAnotherLearner = (state: Agendas, attempt: StartedAttempt): boolean => {
  const agenda = agendaOfAttempt(state, attempt);
  return !isOnPlatform() && state.chosen !== undefined && agenda !== undefined && agenda.id !== state.chosen;
};

/** Whether this window's learner returns to a drill that was put aside while another learner worked. */
const isResumed = (open: OpenItem): boolean =>
  !open.isAtStart &&
  !open.result &&
  chosenAgenda() !== undefined &&
  agendaOfAttempt(getState(), open) === chosenAgenda();

/** Notes whose an attempt at a drill is. Another learner may have left the same turn at its briefing. */
const claimAttempt = (open: StartedAttempt, agenda: SavedAgenda | undefined): void => {
  // All starts of a lesson have the same turn.
  if (COURSE.some(({ id }) => id === open.item)) return;
  const before = agendaOfAttempt(getState(), open);
  if (before) {
    const { [open.item]: _, ...turns } = before.turns ?? {};
    changeAgenda(before.id, { turns });
  }
  if (agenda) changeAgenda(agenda.id, { turns: { ...agenda.turns, [open.item]: open.turn } });
};

/**
 * Gives an item that is at its start to this window's learner, and records its result for that learner only. A finished
 * drill stays open over a reload, so its debrief alone proves nothing about who earned it, or in which attempt.
 */
export const followOpenItem = (open: OpenItem): void => {
  const { item, turn, isAtStart, result } = open;
  const { owner, chosen = null } = getState();
  const agenda = chosenAgenda();
  const isListed = agenda?.items.includes(item) === true;
  const starts = markIn(agenda?.starts, item) ?? 0;
  const isFromEarlier = owner?.agenda === chosen && owner.item === undefined && !result;
  if (!isBegunHere({ ...getState(), chosen }, open)) {
    if (isResumed(open)) {
      setState({ owner: { agenda: chosen, item, turn, since: Date.now() } });
      return store();
    }
    // Without any agenda, there is nothing to keep apart.
    if (!(isAtStart || isFromEarlier) || getState().agendas.length === 0) return;
    setState({ owner: { agenda: chosen, item, turn, since: Date.now() } });
    claimAttempt(open, isListed ? agenda : undefined);
    return isListed ? changeAgenda(agenda.id, { starts: { [item]: starts + 1 } }) : store();
  }
  if (!result || !isListed) return;
  const attempts = result.attempt ? [{ ...result.attempt, attempts: Math.max(starts, 1) }] : [];
  changeAgenda(agenda.id, { marks: { [item]: result.mark }, attempts });
};

/** Whether the window must ask who is working, before it shows or records anything of an agenda. */
export const mustAskForLearner = ({ isLoaded, chosen, offered, agendas }: Agendas): boolean =>
  isLoaded && chosen === undefined && !isOnPlatform() && (offered !== undefined || agendas.length > 0);

/** Returns the agenda that Learn shows in this window; null without one, and undefined while it is being read. */
export const useAgenda = (): SavedAgenda | null | undefined => {
  useEffect(() => void loadAgendas(), []);
  return useAgendas((state) => {
    const agenda = chosenAgenda(state);
    if (agenda) return agenda.isSingleDrill ? null : agenda;
    return state.isLoaded ? null : undefined;
  });
};
