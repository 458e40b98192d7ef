/** Loads or writes a story, and plays it. Errors have a message for the presenter. */
import type { DecisionToPresent } from '../plan/options/model/to-present.ts';
import type { PlayedStory, PresenterMoney } from '../simulation/domain/replay/story.ts';
import type { Scenario } from '../simulation/domain/scenario.ts';
import { FNV_START, fold, mix } from '../simulation/domain/text/text-hash.ts';
import type { SimMs } from '../simulation/domain/units.ts';
import { downloadJson } from '../lib/browser/download.ts';
import type { OpenedStory, StoryPart, StorySource, StoryWatch } from './views/use-story.ts';
import type { Refused } from './story/read.ts';
import type { MarkedStory } from './story/tasks.ts';
import { askStory } from './story/client.ts';
import type { StoryFiles } from './story/pack.ts';
import type { StoryInput } from './story/schema.ts';
import { isStory, STORY_FORMAT, DATACENTER_NEXT_STEPS } from '../simulation/scenario/file-kind.ts';
import { ONE_OBJECT, readJsonFile } from '../simulation/scenario/json-file.ts';
import { formatQuantity } from '../lib/format/format.ts';
import { sharedPool } from '../lib/workers/shared-pool.ts';

/** The stage replays a story in the page, which a huge datacenter would freeze. */
const LARGEST_MB = 8;

const BOTH_FILES = `Select a story, a JSON file whose "format" is "${STORY_FORMAT}", together with its datacenter.`;

const TWO_FILES = 'A story has two files: the story and its datacenter. Select both of them together.';

const jsonOf = async (file: File): Promise<unknown> => {
  if (file.size > LARGEST_MB * 1_000_000)
    throw new Error(
      `${file.name}: The file is larger than ${LARGEST_MB} MB. Use a smaller datacenter or story.`,
    );
  const read = readJsonFile(new Uint8Array(await file.arrayBuffer()));
  if (read.ok) return read.file;
  const [{ reason, next }] = read.problems;
  // For the wrong kind of file, the parser advises opening a datacenter, which would mislead here.
  const misleads = [ONE_OBJECT, ...DATACENTER_NEXT_STEPS].includes(next);
  throw new Error(`${file.name}: ${reason} ${misleads ? BOTH_FILES : next}`);
};

/** What the worker has found of each scenario. */
const knownMarks = new WeakMap<Scenario, readonly SimMs[]>();

const storyIn = (played: MarkedStory | Refused): PlayedStory => {
  if (played.ok) {
    for (const [scenario, marks] of played.marks) knownMarks.set(scenario, marks);
    return played.story;
  }
  const [{ field, reason, next }, ...others] = played.problems;
  const more = others.length > 0 ? ` (${formatQuantity(others.length, 'more problem')})` : '';
  throw new Error(`${field === '' ? '' : `${field}: `}${reason} ${next}${more}`);
};

/** Resolves when the first beat is played. The worker then plays the others, unless `signal` has aborted before. */
const prepare = async (files: StoryFiles, money: PresenterMoney, signal?: AbortSignal) => {
  signal?.throwIfAborted();
  const [first, playing] = [Promise.withResolvers<MarkedStory>(), new AbortController()];
  const cancel = () => playing.abort();
  signal?.addEventListener('abort', cancel);
  let pending = Promise.withResolvers<StoryPart>();
  const parts = pending.promise;
  const onProgress = (played: MarkedStory) => {
    const { resolve } = pending;
    pending = Promise.withResolvers();
    resolve({ story: storyIn(played), upcoming: played.upcoming, next: pending.promise });
    first.resolve(played);
  };
  const whole = askStory('play', [files, money], { signal: playing.signal, onProgress }).then((played) => {
    if (played.ok) first.resolve(played);
    return storyIn(played);
  });
  // After the first beat, the caller awaits it later, or never if another story has been opened by then.
  whole.catch(first.reject);
  const { story, upcoming, takes, basis, isReal } = await first.promise;
  signal?.removeEventListener('abort', cancel);
  const next = parts.then((part) => part.next);
  return { opening: story, upcoming, next, whole, isReal, ...(takes && { takes: { kind: takes, basis } }) };
};

/** It brings the engine, which loads while the worker starts. */
const loadRuns = () => import('./story/seekable-run.ts');

/** Loads the code of stories in the page and in a worker, while the presenter chooses one. */
export const prepareStories = () => Promise.all([loadRuns(), sharedPool().prepare('story')]);

const inOneFile = (story: unknown): StoryFiles => ({ story, datacenter: undefined, others: new Map() });

const asFile = async (files: StoryFiles, own: PresenterMoney, isNeutral: boolean) => {
  const { file, money, names } = await askStory('packed', [files, own, isNeutral]);
  return { title: file.title, file: new Blob([storyText(file)], { type: 'application/json' }), money, names };
};

const checksumOf = ({ story, datacenter, others }: StoryFiles): string => {
  const text = JSON.stringify([story, datacenter, ...others.values()]);
  return `${mix(fold(text, FNV_START))}-${mix(fold(text, text.length))}`;
};

const ofFiles = async (files: StoryFiles, signal?: AbortSignal): Promise<OpenedStory> => {
  const [preparation, runs] = await Promise.all([prepare(files, {}, signal), loadRuns()]);
  return {
    ...preparation,
    checksum: checksumOf(files),
    createSeekableRun: (scenario, money) => runs.createSeekableRun(scenario, money, knownMarks.get(scenario)),
    withMoney: (money) => prepare(files, money),
    asFile: () => asFile(files, {}, false),
    asPage: async (isNeutral, own) => {
      const { names, ...content } = await asFile(files, own, isNeutral);
      const { asPage } = await import('../console/sharing/write.ts');
      if (content.file.size > LARGEST_MB * 1_000_000)
        throw new Error(
          `The story is larger than ${LARGEST_MB} MB, and could not be opened again. Print the slides instead.`,
        );
      return { ...(await asPage({ kind: 'story', ...content })), names };
    },
  };
};

/** Indents the story, which people edit. Each datacenter has one line at the end, where it is out of their way. */
const storyText = ({ files = {}, ...story }: StoryInput): string => {
  const lines = Object.entries(files).map(
    ([name, file]) => `    ${JSON.stringify(name)}: ${JSON.stringify(file)}`,
  );
  return `${JSON.stringify(story, null, 2).slice(0, -2)},\n  "files": {\n${lines.join(',\n')}\n  }\n}\n`;
};

const ofDecision = async (request: DecisionToPresent, watch?: StoryWatch): Promise<StoryFiles> => {
  watch?.onProgress({ fraction: 0.1, text: 'Writing the talk…' });
  return inOneFile(await askStory('decisionStory', [request], { signal: watch?.signal }));
};

const ofApp = async (id: string): Promise<StoryFiles> => {
  const story = await downloadJson(`./stories/${id}/story.json`);
  const names = await askStory('namesIn', [story]);
  const all = await Promise.all(
    names.map(async (name) => [name, await downloadJson(`./stories/${id}/${name}`)] as const),
  );
  return { story, datacenter: all.at(0)?.[1], others: new Map(all) };
};

/** Reads the files that the user chose. If the story has only one datacenter, its file may have any name. */
const ofChosen = async (chosen: readonly File[]): Promise<StoryFiles> => {
  const all = await Promise.all(chosen.map(async (file) => [file.name, await jsonOf(file)] as const));
  const [stories, others] = [true, false].map((is) => all.filter(([, file]) => isStory(file) === is));
  if (stories.length !== 1) throw new Error(TWO_FILES);
  const [[, story]] = stories;
  const [named, names] = [new Map(others), await askStory('namesIn', [story])];
  if (others.length === 0 && names.length > 0) throw new Error(TWO_FILES);
  const isAlone = others.length === 1 && names.length < 2;
  return { story, datacenter: isAlone ? others[0][1] : named.get(names[0]), others: named };
};

const filesOf = (source: StorySource, watch?: StoryWatch): Promise<StoryFiles> => {
  if (typeof source === 'string') return ofApp(source);
  return 'decision' in source ? ofDecision(source, watch) : ofChosen(source);
};

/** Rejects once the signal of `watch` aborts. */
export const loadStory = async (source: StorySource, watch?: StoryWatch): Promise<OpenedStory> => {
  // `ofFiles` reports a failure.
  loadRuns().catch(() => {});
  return ofFiles(await filesOf(source, watch), watch?.signal);
};
