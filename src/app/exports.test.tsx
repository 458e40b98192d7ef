/** Makes every export from a datacenter whose names or amounts are all markers, and looks into it. */
import type { OwnRunbook } from '../simulation/domain/failures/runbook.ts';
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/react';
import { strFromU8, unzipSync } from 'fflate';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import type { ReactNode } from 'react';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { AGENDA_FORMAT } from '../simulation/domain/exercise/formats.ts';
import { NEW_DRAFT } from '../learn/model/draft.ts';
import { resultsIn, type HandIn, type DrillResult } from '../learn/model/result.ts';
import { isPrivate } from '../simulation/domain/import/real-names.ts';
import { basisOf } from '../simulation/domain/business-figures/figures.ts';
import { earlierMoney, loadMoney, saveMoney } from '../present/views/saved-amounts.ts';
import { datacentersOf, fileOf } from '../present/story/testing/files.ts';
import { DATACENTERS } from '../console/datacenters/datacenters.ts';
import { found } from '../console/datacenters/testing/browser.ts';
import { loadStory } from '../present/story-files.ts';
import { MINUTE } from '../simulation/domain/units.ts';
import { ServerList } from '../plan/assessment/views/server-list.tsx';
import { EventsView } from '../console/features/events/events-view.tsx';
import { solutionAttemptOf } from '../learn/drill/judge.ts';
import { drillFrom } from '../learn/drill/testing/drills.ts';
import { saveFile } from '../powershell/views/save-file.ts';
import { ServicesView } from '../console/features/services/services-view.tsx';
import { Script } from '../powershell/view-script/script-view.tsx';
import { answer as assess } from '../plan/assessment/worker/tasks.ts';
import type { AssessmentFindings } from '../plan/assessment/worker/question.ts';
import { askTrainer } from '../learn/trainer/client.ts';
import { CopyReport } from '../console/ui/loading/copy-report.tsx';
import { exportData } from '../console/ui/export/export-data.ts';
import { EXPORTS, type ExportKind } from '../console/ui/export/exports.ts';
import { StepsToReproduce } from './errors/steps-to-reproduce.tsx';
import { ShareDialog } from '../console/datacenters/share-dialog.tsx';
import { MARK, openMarkedConsole } from '../console/datacenters/testing/marked-console.tsx';
import { valueOrThrow } from '../console/datacenters/my-datacenters.ts';
import type { DecisionToPresent } from '../plan/options/model/to-present.ts';
import { HelpDialog } from './dialogs/help-dialog.tsx';
import { LearnerAgenda } from '../learn/pages/agenda/agenda.tsx';
import { drawNight, OWN_DATACENTER } from '../learn/pages/nights.ts';
import { beginDrill } from '../learn/pages/trainer/begin-drill.ts';
import { resultsDesk } from '../learn/pages/trainer/results-desk.ts';
import { Results } from '../learn/pages/trainer/results.tsx';
import { writeHandIn } from '../learn/trainer/hand-in.ts';
import { SaveResult } from '../learn/pages/trainer/save-result.tsx';
import { SendAgenda, SendDrill } from '../learn/pages/trainer/send.tsx';
import { createWorkshop } from '../learn/pages/trainer/workshop.ts';
import { Present } from '../present/present.tsx';
import { TEMPLATE } from './sharing/testing/pages.ts';
import { ConsoleReport } from './dialogs/report.tsx';
import { DEFAULT_HOSTS } from '../plan/assessment/model/hosts.ts';
import { optionsOf } from '../plan/options/worker/testing/exports.ts';
import { bestIn } from '../plan/options/model/comparison.ts';
import { PRESETS } from '../simulation/domain/targets/targets.ts';

type Lab = Awaited<ReturnType<typeof openMarkedConsole>>;
let lab: Lab;
let drill: object;
let night: object;
/** The name and content of everything that left the page. */
let sent: (string | Blob)[];

const AMOUNTS = {
  salesPerDay: 7_654_321,
  marginPercent: 43.21,
  quote: 876_543,
  host: 65_432,
  employees: 13_579,
};
const [HOUR, PER_HOUR] = [987_654, 54_321];
const MARKED_AMOUNT = /7,?654,?321|43\.21|876,?543|65,?432|13,?579|987,?654|54,?321|24,?680/;
/** Any amount in the currency that was entered with them, and the share of a quote. */
const DERIVED_AMOUNT = /¤\d|quote, at \d/;

const enterAmounts = async () => {
  for (const figures of [
    { ...AMOUNTS, currency: '¤' },
    { costOfWorkingHour: HOUR },
    { vm: 'vm:2', perHour: PER_HOUR },
  ] as const)
    expect(await lab.link.send('configureMoney', figures)).toMatchObject({ ok: true });
};

const openConsole = async (secret: 'names' | 'amounts') => {
  lab = await openMarkedConsole(secret === 'names' ? undefined : { money: { penaltyPerHour: 24_680 } });
  if (secret === 'amounts') await enterAmounts();
  const workshop = createWorkshop(await lab.later());
  await lab.link.send('createCheckpoint', { vm: 'vm:1', checkpoint: 'zqx before', description: 'For zqx' });
  await lab.advance(MINUTE);
  await lab.link.send('injectFault', { fault: { kind: 'appCrash', vm: 'vm:2' } });
  await lab.advance(MINUTE);
  const { takeover } = await workshop.record(null);
  await lab.link.send('healEverything', {});
  await lab.advance(5 * MINUTE);
  const texts = { title: 'zqxSQL01 is down', story: 'It runs on zqxNODE1.', task: 'Start zqxSQL01.' };
  const draft = { ...NEW_DRAFT, ...texts, ...(await workshop.record(takeover)) };
  drill = (await workshop.tryOut({ ...draft, checks: await workshop.proposeChecks(draft) })).file!;
  night = Reflect.get(
    await drawNight(lab.files.exercises, { datacenter: OWN_DATACENTER, night: 1 }),
    'file',
  ) as object;
};

beforeEach(() => {
  sent = [];
  const { fetch } = globalThis;
  vi.stubGlobal('fetch', async (url: URL | string) =>
    String(url).endsWith('.html') ? new Response(TEMPLATE) : fetch(url),
  );
  vi.spyOn(URL, 'createObjectURL').mockImplementation((blob) => String(sent.push(blob as Blob)));
  vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(function (this: HTMLAnchorElement) {
    sent.push(this.download);
  });
  vi.spyOn(navigator.clipboard, 'writeText').mockImplementation(async (text) => void sent.push(text));
  vi.stubGlobal('print', () => {
    dispatchEvent(new Event('beforeprint'));
    sent.push(...Array.from(document.querySelectorAll('.ui-printed'), (page) => page.outerHTML));
    dispatchEvent(new Event('afterprint'));
  });
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Compressed bytes may follow a line of text, as in the content of an HTML file. */
const textOf = (bytes: Buffer): string => {
  const at = bytes.indexOf(Buffer.of(0x1f, 0x8b));
  if (bytes.toString('latin1', 0, 2) === 'PK')
    return Object.values(unzipSync(bytes))
      .map((file) => strFromU8(file))
      .join('\n');
  return at < 0 ? bytes.toString() : bytes.toString('utf8', 0, at) + textOf(gunzipSync(bytes.subarray(at)));
};

const unpacked = async (one: string | Blob): Promise<string> =>
  textOf(Buffer.from(typeof one === 'string' ? one : new Uint8Array(await one.arrayBuffer()))).replaceAll(
    /(?<=#\w+=|>)H4sI[\w+/-]+/g,
    (letters) => textOf(Buffer.from(letters, 'base64')),
  );

const press = async (name: string | RegExp, role = 'button') => {
  await waitFor(() => expect(screen.getByRole(role, { name })).not.toHaveProperty('disabled', true));
  fireEvent.click(screen.getByRole(role, { name }));
};

/** Answers the export dialog, and returns all that was sent, unpacked. */
const confirmExport = async (kind: ExportKind, names: 'neutral' | 'real'): Promise<string> => {
  const option = await screen.findByLabelText<HTMLInputElement>(/^Replace all names with neutral ones/);
  const dialog = option.closest<HTMLElement>('[role=dialog]')!;
  expect([option.checked, sent]).toEqual([true, []]);
  expect(dialog.textContent).toContain(EXPORTS[kind].contains);
  if (names === 'real') fireEvent.click(option);
  await within(dialog).findByText(names === 'real' ? /can read all real names/ : /^Neutral names stand for/);
  fireEvent.click(dialog.querySelector('.ui-primary')!);
  await waitFor(() => expect(sent).not.toEqual([]));
  return (await Promise.all(sent.splice(0).map(unpacked))).join('\n');
};

const nothing = () => {};
const VIEW = { selected: null, tab: null, within: null, query: '' };
const CALLS = { goTo: nothing, onSelect: nothing, onTab: nothing, onQuery: nothing };
const REPORT = { goTo: nothing, onCompare: nothing, onClose: nothing };

/** Shows a part of the console once, and returns what starts the export there. */
type ExportSetup = () => Promise<() => Promise<unknown>>;

const show = (view: ReactNode) => act(async () => void lab.show(view));

const button =
  (view: () => ReactNode, name: string | RegExp): ExportSetup =>
  async () => {
    await show(view());
    return () => press(name);
  };

const report =
  (name: string): ExportSetup =>
  async () => {
    await show(<ConsoleReport {...REPORT} files={lab.later} />);
    await screen.findByText('The report is ready.');
    expect(document.querySelector('.report-sheet a')).toBeNull();
    fireEvent.click(screen.getByLabelText(/^Include the replay link/));
    return () => press(name);
  };

const list =
  (view: () => Promise<ReactNode>, name: string): ExportSetup =>
  async () => {
    await show(await view());
    await screen.findAllByText(MARK);
    return async () => {
      await press('Export');
      await press(name, 'menuitem');
    };
  };

const events = async () => <EventsView {...VIEW} {...CALLS} onKill={nothing} />;

const copiedService: ExportSetup = async () => {
  await show(<ServicesView onSetup={() => {}} {...VIEW} {...CALLS} />);
  const grid = await screen.findByRole('grid', { name: 'Services' });
  await within(grid).findAllByText(/¤\d/);
  return async () => fireEvent.keyDown(grid, { key: 'c', ctrlKey: true });
};

const assessed = async () => {
  const source = new Blob(['Name,Cores,Memory (GB),CPU average (%)\nzqx-mail,2,4,10\nzqx-web,2,4,10\n']);
  const { assessment } = (await assess({
    title: '',
    source,
    choices: {},
    hosts: DEFAULT_HOSTS,
    leaveOut: false,
  })) as AssessmentFindings;
  return <ServerList {...VIEW} {...CALLS} servers={assessment!.servers} />;
};

const crashed =
  (label: string): ExportSetup =>
  async () => {
    const { scenario, past } = await lab.saved();
    const reproduction = { scenario, commands: past.actions };
    await show(<StepsToReproduce crash={{ message: '', at: past.at, reproduction, before: null }} />);
    return () => press(label);
  };

const finishedNight: ExportSetup = async () => {
  await lab.until(beginDrill(lab.files.exercises, night, false));
  for (const order of [{ kind: 'start' }, { kind: 'finish' }] as const)
    await lab.until(lab.link.timeline('exercise', order));
  await lab.advance(0);
  await show(<SaveResult files={lab.later} />);
  fireEvent.change(await screen.findByLabelText('Your name, for a trainer'), { target: { value: 'Kim' } });
  return () => press('Save result');
};

const sendAgenda = () => (
  <SendAgenda file={{ format: AGENDA_FORMAT, title: 'Monday', items: ['why-quorum', drill] }} />
);

const finishedAgenda: ExportSetup = async () => {
  const read = drillFrom(drill);
  const { identity, title } = read;
  const attempts = [
    { item: identity, drill: { identity, title }, score: 100, attempt: solutionAttemptOf(read, 0) },
  ];
  const own = [{ id: 1, name: title, keptAt: '2026-03-01T10:00:00Z', identity, file: drill, draft: null }];
  const agenda = { title: 'Monday', items: [identity], attempts };
  await show(<LearnerAgenda agenda={agenda} own={own} />);
  fireEvent.change(await screen.findByLabelText('Your name, for a trainer'), { target: { value: 'Kim' } });
  return () => press('Hand in');
};

const signedRecord: ExportSetup = async () => {
  const read = drillFrom(drill);
  const { identity, title } = read;
  const attempts = [
    { item: identity, drill: { identity, title }, score: 100, attempt: solutionAttemptOf(read, 0) },
  ];
  const items = [{ kind: 'drill' as const, title, attempts, file: drill }];
  const work = {
    learner: 'Kim',
    savedAt: '2026-03-01T10:00:00Z',
    agenda: 'zqx week',
    datacenter: 'zqx',
    items,
  };
  const dropped = [drill, writeHandIn(work).file].map((one) => new File([JSON.stringify(one)], 'file'));
  await resultsDesk.remove((await resultsDesk.list()).grid.learners);
  await show(<Results files={lab.later} dropped={dropped} onClose={nothing} />);
  await screen.findByText(/^Added 1 file/);
  await press('Record to sign…');
  return () => press('Print record');
};

const showStage = (decision?: DecisionToPresent) => {
  if (!document.getElementById('root'))
    document.body.append(Object.assign(document.createElement('div'), { id: 'root' }));
  return show(<Present files={lab.later} decision={decision} selected={null} onClose={nothing} />);
};

const talk =
  (entry: string): ExportSetup =>
  async () => {
    const { figures } = valueOrThrow(await lab.link.ask('enteredMoney', {}));
    const decision = optionsOf({ ...(await lab.saved()).scenario, money: figures });
    await showStage({ decision, key: bestIn(decision)!.key });
    return async () => {
      await press(/menu$/i);
      await press(entry);
    };
  };

const share =
  (form: string): ExportSetup =>
  async () => {
    let shown: ReturnType<Lab['show']> | undefined;
    return async () => {
      await act(async () => {
        shown?.unmount();
        shown = lab.show(<ShareDialog files={lab.later} onClose={nothing} />);
      });
      await press(form, 'radio');
    };
  };

const RUNBOOK: OwnRunbook = {
  steps: [{ text: 'Call zqx', owner: 'zqx Kim', failures: ['site'], minutes: 5, timing: 'alongside' }],
  contacts: [{ name: 'zqx Kim', phone: 'zqx 0111', roles: ['manager'] }],
  notes: 'Meet at zqx.',
};

/** What users save, copy or print for themselves, and whether it shows amounts. */
const OWN: Record<string, [ExportSetup, 'amounts'?]> = {
  Save: [async () => async () => void lab.files.save(), 'amounts'],
  'a report as Markdown': [report('Save as Markdown'), 'amounts'],
  'a report as CSV': [report('Save as CSV')],
  'a printed report': [report('Print report'), 'amounts'],
  'a printed validation and proposal': [
    async () => {
      await show(<ConsoleReport {...REPORT} files={lab.later} section="validation" />);
      await lab.link.send('setTargets', PRESETS.basic.targets);
      fireEvent.click(await screen.findByLabelText('Proposal'));
      await screen.findByRole('article', { name: 'Proposal' }, { timeout: 30_000 });
      return () => press('Print report');
    },
    'amounts',
  ],
  'a printed continuity plan': [
    async () => {
      await lab.link.send('setRunbook', RUNBOOK);
      await show(<ConsoleReport {...REPORT} files={lab.later} section="continuity" />);
      await screen.findByRole('article', { name: 'Continuity plan' }, { timeout: 30_000 });
      return () => press('Print report');
    },
  ],
  'a saved talk': [talk('Save the story…'), 'amounts'],
  'a printed talk': [talk('Print with notes…'), 'amounts'],
  'events as CSV': [list(events, 'Save as CSV')],
  'an assessment as CSV': [list(assessed, 'Save as CSV')],
  'copied events': [list(events, 'Copy list')],
  'a copied script': [
    async () => {
      await show(<Script orders={() => [{ name: 'pauseVm', args: { vm: 'vm:1' } }]} />);
      await press('View Script');
      return () => press('Copy');
    },
  ],
  'the file of a command': [
    async () => async () => void saveFile({ path: 'C:\\list.csv', text: '"zqxSQL01"' }),
  ],
  'a printed record': [signedRecord],
};

const OWN_CASES = Object.entries(OWN).map(([what, [way, amounts]]) => ({ what, way, amounts }));

/** Returns all that an export sends without an answer to any question, unpacked. */
const sentAtOnce = async (start: () => Promise<unknown>): Promise<string> => {
  await start();
  await waitFor(() => expect(sent).not.toEqual([]));
  expect(screen.queryByLabelText(/^Replace all names/)).toBeNull();
  return (await Promise.all(sent.splice(0).map(unpacked))).join('\n');
};

/** A new kind of export for others does not compile without its row. The result comes last, because it opens a drill. */
const SETUPS: Record<ExportKind, Record<string, ExportSetup>> = {
  datacenter: { Share: share('A saved datacenter') },
  datacenterPage: { Share: share('An HTML file') },
  link: { Share: share('A link') },
  replayLink: { Report: report('Copy replay link') },
  storyPage: { 'a proposal': talk('Share the story…') },
  drillFile: {
    'a trainer': button(() => <SendDrill file={drill} />, 'Save as JSON file'),
    'On call': button(() => <SendDrill file={night} />, 'Save as JSON file'),
  },
  drillLink: { 'a trainer': button(() => <SendDrill file={drill} />, 'Copy link') },
  drillPage: { 'a trainer': button(() => <SendDrill file={drill} />, 'Save as HTML file') },
  drillPackage: { 'On call': button(() => <SendDrill file={night} />, 'Save as SCORM package') },
  agendaPage: { 'a trainer': button(sendAgenda, 'Save as HTML file') },
  agendaPackage: { 'a trainer': button(sendAgenda, 'Save as SCORM package') },
  agendaFile: { 'a trainer': button(sendAgenda, 'Save as JSON file') },
  agendaLink: { 'a trainer': button(sendAgenda, 'Copy link') },
  steps: {
    About: button(() => <HelpDialog open="about" apiMode={() => 'page'} onClose={nothing} />, /^Copy steps/),
    'an internal error': crashed('Copy steps to reproduce'),
  },
  stepsFile: { 'an internal error': crashed('Save steps to reproduce') },
  errorReport: {
    'a broken part': button(() => <CopyReport error={new Error('Not found:\nzqxNODE1')} />, 'Copy report'),
  },
  result: { 'an agenda': finishedAgenda, 'On call': finishedNight },
};

const CASES = Object.entries(SETUPS).flatMap(([kind, ways]) =>
  Object.entries(ways).map(([from, way]) => ({ kind: kind as ExportKind, from, way })),
);

describe('real names', () => {
  beforeAll(() => openConsole('names'));

  it.each(OWN_CASES)('given $what, then it has the real names, without a question', async ({ way }) => {
    expect(await sentAtOnce(await way())).toMatch(MARK);
  });

  it.each(CASES)(
    'given $kind from $from, then it asks first, and has a real name only if real names were chosen',
    async ({ kind, way }) => {
      const start = await way();
      await start();
      const neutral = await confirmExport(kind, 'neutral');
      expect(neutral).toMatch(/(HOST|VM|SERVER)0\d/);
      expect(neutral.match(new RegExp(`.{0,40}(${MARK.source}).{0,20}`, 'gi'))).toBeNull();
      await start();
      expect(await confirmExport(kind, 'real')).toMatch(MARK);
    },
  );

  it('given an agenda that is handed in with neutral names, then a trainer with the real drill can verify it', async () => {
    await (
      await finishedAgenda()
    )();
    const text = await confirmExport('result', 'neutral');
    const results = resultsIn(JSON.parse(text.slice(0, text.lastIndexOf('\n'))) as HandIn);
    expect(await askTrainer('checkResults', [results, [drill]])).toMatchObject([{ outcome: 'verified' }]);
  });

  it('given a result with neutral names, then a trainer who has nothing else can verify it', async () => {
    await show(<SaveResult files={lab.later} />);
    fireEvent.change(await screen.findByLabelText('Your name, for a trainer'), { target: { value: 'Kim' } });
    await press('Save result');
    const text = await confirmExport('result', 'neutral');
    const result = JSON.parse(text.slice(0, text.lastIndexOf('\n'))) as DrillResult;
    expect(await askTrainer('checkResults', [[result], []])).toMatchObject([{ outcome: 'verified' }]);
  });
});

/** These say nothing about money. Every other kind must show that the test would find its amounts. */
const WITHOUT_AMOUNTS: readonly ExportKind[] = ['errorReport', 'result'];

describe('entered money', () => {
  beforeAll(() => openConsole('amounts'));

  const expectPrivate = async (kind: ExportKind, way: ExportSetup): Promise<string> => {
    const start = await way();
    await start();
    const neutral = await confirmExport(kind, 'neutral');
    expect(
      neutral.match(new RegExp(`.{0,40}(${MARKED_AMOUNT.source}|${DERIVED_AMOUNT.source}).{0,20}`, 'g')),
    ).toBeNull();
    await start();
    return confirmExport(kind, 'real');
  };
  const ANY_AMOUNT = new RegExp(`${MARKED_AMOUNT.source}|${DERIVED_AMOUNT.source}`);

  it.each([...OWN_CASES.filter(({ amounts }) => amounts), { what: 'copied services', way: copiedService }])(
    'given $what, then it has the amounts, without a question',
    async ({ way }) => {
      const text = await sentAtOnce(await way());
      expect([ANY_AMOUNT.test(text), text.includes('¤…')]).toEqual([true, false]);
    },
  );

  it('given a copy without the amounts, then it ends in the same state, and asks nothing', async () => {
    const { warning, file } = await lab.files.withoutNames();
    const { scenario, past } = await found(lab.files, { type: 'read', bytes: file });
    expect([warning, isPrivate(scenario, past), past!.state]).toMatchObject([
      undefined,
      false,
      { money: { currency: '¤…' } },
    ]);
  });

  it.each(CASES)(
    'given $kind from $from, then it asks first, and has an amount only if that was confirmed',
    async ({ kind, way }) => {
      expect(ANY_AMOUNT.test(await expectPrivate(kind, way)) || WITHOUT_AMOUNTS.includes(kind)).toBe(true);
    },
  );
});

describe('a sample', () => {
  const shareFile = () => exportData(lab.files.fileExportRequest());
  beforeAll(async () => void (lab = await openMarkedConsole({})));

  it.each(DATACENTERS)('given $file with only its own figures, then it is not private', async ({ file }) => {
    const { scenario } = await found(lab.files, {
      type: 'read',
      bytes: new Blob([readFileSync(`public/datacenters/${file}`)]),
    });
    expect(isPrivate(scenario)).toBe(false);
  });

  it('given an amount that Undo took back, then sharing still asks, because its branch has it', async () => {
    await lab.link.send('configureMoney', { currency: '€', serverStopsPerYear: 2 });
    await lab.advance(MINUTE);
    expect(await shareFile()).toBe('sent');
    await lab.link.send('configureMoney', { costOfWorkingHour: HOUR });
    await lab.until(lab.link.timeline('undo', {}));
    await lab.advance(MINUTE);
    sent = [];
    void shareFile();
    expect(await confirmExport('datacenter', 'neutral')).not.toMatch(MARKED_AMOUNT);
    void shareFile();
    expect(await confirmExport('datacenter', 'real')).toMatch(MARKED_AMOUNT);
  });
});

describe('the figures of a presenter', () => {
  const TALK = 'ten-minutes-for-a-board';
  beforeAll(async () => void (lab = await openMarkedConsole({})));
  beforeEach(() => {
    const { fetch } = globalThis;
    vi.stubGlobal('fetch', async (url: URL | string) =>
      String(url).startsWith('./stories/') ? new Response(readFileSync(`public/${String(url)}`)) : fetch(url),
    );
  });

  const choose = async (entry: string) => {
    await press(/menu$/i);
    await press(entry);
  };
  const openTalk = async (place = '') => {
    cleanup();
    history.replaceState(null, '', `#/overview?story=${TALK}${place}`);
    await showStage();
    await screen.findByRole('button', { name: 'The choice' });
  };

  it('given a talk with entered figures, then they are printed, are shared only if confirmed, and reach the next visit only on request', async () => {
    await openTalk();
    await choose('Change all figures…');
    const field = await screen.findByLabelText(/^Cost of a working hour/);
    fireEvent.change(field, { target: { value: String(HOUR) } });
    fireEvent.submit(field.closest('form')!);
    await waitFor(() => expect(field.isConnected).toBe(false));
    await choose('Share the story…');
    expect(await confirmExport('storyPage', 'neutral')).not.toMatch(/987,?654|988,000/);
    await choose('Share the story…');
    expect(await confirmExport('storyPage', 'real')).toMatch(/987,?654|988,000/);
    expect(await sentAtOnce(() => choose('Print the handout…'))).toMatch(/987,?654|988,000/);

    sessionStorage.clear();
    await openTalk();
    await choose('Share the story…');
    await waitFor(() => expect(sent).not.toEqual([]));
    expect((await Promise.all(sent.splice(0).map(unpacked))).join()).not.toMatch(MARKED_AMOUNT);
    await choose('Use the figures from last time');
    await waitFor(() =>
      expect(screen.queryByRole('button', { name: 'Use the figures from last time' })).toBeNull(),
    );
    await choose('Share the story…');
    expect(await confirmExport('storyPage', 'real')).toMatch(MARKED_AMOUNT);
  });

  it('given an amount on the slider, when the handout is printed, then it has that amount', async () => {
    sessionStorage.clear();
    await openTalk('&beat=9&hour=7100');
    expect(await sentAtOnce(() => choose('Print the handout…'))).toContain('$7,100');
  });

  it('given two stories with one title, then neither gets the figures of the other', async () => {
    const open = async (audience: string) => {
      const story = { ...fileOf(TALK, 'story'), audience, files: Object.fromEntries(datacenters) };
      const { opening, checksum } = await loadStory([new File([JSON.stringify(story)], 'story.json')]);
      return [opening, { place: `file ${checksum}` }] as const;
    };
    const datacenters = datacentersOf(TALK);
    datacenters.delete('story.json');
    const [first, second] = [await open('Contoso'), await open('Fabrikam')];
    const entered = { figures: { currency: '$', ...AMOUNTS }, amounts: [], basis: basisOf() };
    saveMoney(first[0], { entered }, first[1]);
    expect(loadMoney(...(await open('Contoso')))).toEqual({ entered });
    expect([loadMoney(...second), earlierMoney(...second)]).toEqual([{}, null]);
  });
});
