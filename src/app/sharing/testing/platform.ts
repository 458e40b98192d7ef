/** A learning platform and a learner's browser, with the real code of the page between them. */
import { IDBFactory } from 'fake-indexeddb';
import { Scorm12API } from 'scorm-again';
import { vi } from 'vitest';
import { newAttempt } from '../../../simulation/domain/exercise/attempt.ts';
import type { Mark } from '../../../learn/model/agenda.ts';
import { stubDatabases } from '../../../simulation/replay/files/testing/databases.ts';
import type { OpenItem } from '../../../learn/pages/agenda/agenda-store.ts';

const storageOf = (texts: Map<string, string>) => ({
  getItem: (key: string) => texts.get(key) ?? null,
  setItem: (key: string, text: string) => texts.set(key, text),
});

export const newBrowser = () => ({ local: new Map<string, string>(), databases: new IDBFactory() });
export type Browser = ReturnType<typeof newBrowser>;

/** What the server has stored about one attempt. */
export type Tracks = { status: string; score: string; suspendData: string; exit: string };

export const newTracks = (): Tracks => ({ status: 'not attempted', score: '', suspendData: '', exit: '' });

export type Fate = 'stored' | 'request lost' | 'reply lost';

export type Session = {
  learner?: string;
  mode?: 'normal' | 'review' | 'browse';
  credit?: 'credit' | 'no-credit';
  /** Like Moodle: a commit carries only changed values, which count as sent whatever becomes of it. */
  sendsChanges?: boolean;
  fateOfCommit?: () => Fate;
};

/** Returns scorm-again, which checks each call and value against SCORM 1.2, with `tracks` as its server. */
export const platformFor = (tracks: Tracks, session: Session = {}) => {
  const { learner = 'ada', mode = 'normal', credit = 'credit', sendsChanges, fateOfCommit } = session;
  const api = new Scorm12API({ logLevel: 5 });
  const entry = tracks.status === 'not attempted' ? 'ab-initio' : tracks.exit === 'suspend' ? 'resume' : '';
  const core = { student_id: learner, lesson_mode: mode, credit, entry, lesson_status: tracks.status };
  api.loadFromJSON({
    cmi: { core: { ...core, score: { raw: tracks.score } }, suspend_data: tracks.suspendData },
  });
  const values = (): Tracks => {
    type Rendered = {
      core: { lesson_status: string; exit: string; score: { raw: string } };
      suspend_data: string;
    };
    const { core: own, suspend_data } = (api.renderCMIToJSONObject() as { cmi: Rendered }).cmi;
    const score = sendsChanges && own.score.raw === '' && sent.score !== '' ? '0' : own.score.raw;
    return { status: own.lesson_status, score, suspendData: suspend_data, exit: own.exit };
  };
  let sent = { ...tracks, exit: '' };
  const commit = api.LMSCommit.bind(api);
  api.LMSCommit = () => {
    if (commit('') !== 'true') return 'false';
    const now = values();
    const carried = Object.entries(now).filter(
      ([key, value]) => !sendsChanges || sent[key as keyof Tracks] !== value,
    );
    sent = now;
    const fate = fateOfCommit?.() ?? 'stored';
    if (fate !== 'request lost') Object.assign(tracks, Object.fromEntries(carried));
    return String(fate === 'stored');
  };
  return api;
};

export const finished = (item: string, mark: Mark, turn = 0): OpenItem => {
  const drill = { identity: item, title: item };
  const attempt = typeof mark === 'number' && { item, drill, score: mark, attempt: newAttempt(0) };
  return { item, turn, isAtStart: false, result: { mark, ...(attempt && { attempt }) } };
};

type Page = { items: string[]; platform?: object; tab?: Map<string, string> };

/** Opens the HTML file of an agenda, in the folder that its loader chooses. Undo that with `vi.unstubAllGlobals`. */
export const openPage = async (browser: Browser, { items, platform, tab = new Map() }: Page) => {
  stubDatabases();
  const window = { API: platform, parent: {}, top: null };
  window.parent = window;
  const document = { getElementById: () => ({ textContent: items.join() }) };
  const storages = {
    indexedDB: browser.databases,
    localStorage: storageOf(browser.local),
    sessionStorage: storageOf(tab),
  };
  for (const [name, value] of Object.entries({
    ...storages,
    window,
    document,
    fetch,
    addEventListener: () => {},
  }))
    vi.stubGlobal(name, value);
  vi.resetModules();
  (await import('../../one-file/loader/files.ts')).serveFiles();
  const store = await import('../../../learn/pages/agenda/agenda-store.ts');
  const { startReporting, useReporting } = await import('../../../learn/scorm/reporting.ts');
  const course = { title: 'Monday', items, isSingleDrill: false };
  if (!(await startReporting(course, platform !== undefined))) await store.offerAgenda(course);
  let turns = 0;
  return {
    ...store,
    course,
    says: () => useReporting.getState(),
    /** Begins and finishes a lesson or drill. */
    earn: (item: string, mark: Mark) => {
      turns += 1;
      store.followOpenItem({ item, turn: turns, isAtStart: true });
      store.followOpenItem(finished(item, mark, turns));
    },
    /** A read takes its turn after all writes. */
    close: store.loadAgendas,
  };
};
