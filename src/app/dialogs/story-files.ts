/** Loads and plays a story, with the figures of the open datacenter. Errors have a message for the presenter. */
import { call, type Transporter } from '../../client/call.ts';
import { askDesigns } from '../../client/use-designs.ts';
import { progressText } from '../../domain/money/plan-text.ts';
import type { EnteredMoney } from '../../domain/money/money.ts';
import type { StoryAmounts } from '../../domain/runs/story.ts';
import { same } from '../../domain/same.ts';
import type { DesignTable } from '../../domain/targets/table.ts';
import type { OpenedStory } from '../../features/stage/use-story.ts';
import { LIVE } from '../../protocol/frames.ts';
import { playDesigns } from '../../runs/designs/start.ts';
import { DOES_IT_PAY } from '../../runs/story/catalog.ts';
import { doesItPay, type Decided } from '../../runs/story/does-it-pay.ts';
import { isStory, openStory, type Opened, type PresenterMoney } from '../../runs/story/open.ts';
import { reelOf } from '../../runs/story/reel.ts';
import { STORY_FORMAT, TO_A_DATACENTER } from '../../scenario/file-kind.ts';
import { ONE_OBJECT, readJsonFile } from '../../scenario/json-file.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { formatQuantity } from '../../format/format.ts';

/** A story is played in the page, which a huge datacenter would freeze. */
const LARGEST_BYTES = 1_000_000;

const BOTH_FILES = `Select a story, a JSON file whose "format" is "${STORY_FORMAT}", together with its datacenter.`;

const fetched = async (path: string): Promise<unknown> => {
  try {
    const response = await fetch(path);
    if (!response.ok) throw new Error(response.statusText);
    return await response.json();
  } catch (cause) {
    throw new Error('The story could not be loaded. Check that the server is running, and try again.', {
      cause,
    });
  }
};

const jsonOf = async (file: File): Promise<unknown> => {
  if (file.size > LARGEST_BYTES)
    throw new Error(`${file.name}: The file is larger than 1 MB. Use a smaller datacenter or story.`);
  const read = readJsonFile(new Uint8Array(await file.arrayBuffer()));
  if (read.ok) return read.file;
  const [{ reason, next }] = read.problems;
  // The reader's own advice for a file of another kind is to open a datacenter.
  const misleads = [ONE_OBJECT, ...TO_A_DATACENTER].includes(next);
  throw new Error(`${file.name}: ${reason} ${misleads ? BOTH_FILES : next}`);
};

const played = (story: unknown, datacenter: unknown, money: PresenterMoney): Opened => {
  const opened = openStory(story, datacenter, money);
  if (opened.ok) return opened;
  const [{ field, reason, next }, ...others] = opened.problems;
  const more = others.length > 0 ? ` (${formatQuantity(others.length, 'more problem')})` : '';
  throw new Error(`${field === '' ? '' : `${field}: `}${reason} ${next}${more}`);
};

/** What stories ask of the open datacenter. */
export type OpenDatacenter = {
  entered: () => Promise<EnteredMoney>;
  /** Null without virtual machines. */
  decided: () => Promise<Decided | null>;
};

/** Asks for the present, whatever time a window shows. */
export const openDatacenter = (
  transporter: Transporter,
  store: DatacenterStore,
  tell: (progress: string | null) => void,
): OpenDatacenter => ({
  entered: () => call(transporter, 'enteredMoney'),
  decided: async () => {
    const onProgress = ({ played: count, of }: DesignTable) => tell(progressText({ played: count, of }));
    const table = await askDesigns({ transporter, store, view: LIVE }, playDesigns, onProgress).finally(() =>
      tell(null),
    );
    return table && { table, wishes: await call(transporter, 'targets') };
  },
});

const ofOpenDatacenter = async (open: OpenDatacenter): Promise<OpenedStory> => {
  const decided = await open.decided();
  if (!decided)
    throw new Error('The open datacenter has no virtual machines to compare. Create one, or open a sample.');
  return { story: doesItPay(decided), reelOf, refreshed: () => ofOpenDatacenter(open) };
};

const ofFiles = (
  story: unknown,
  datacenter: unknown,
  open: OpenDatacenter,
  entered: EnteredMoney,
): OpenedStory => {
  const { story: shown, takes } = played(story, datacenter, { entered });
  const withAmounts = (amounts: StoryAmounts) => played(story, datacenter, { amounts }).story;
  const refreshed = async () => {
    const now = await open.entered();
    return same(now, entered) ? null : ofFiles(story, datacenter, open, now);
  };
  return {
    story: shown,
    reelOf,
    ...(takes === 'amounts' && { withAmounts }),
    ...(takes === 'entered' && { refreshed }),
  };
};

export const loadStory = async (
  source: string | readonly File[],
  open: OpenDatacenter,
): Promise<OpenedStory> => {
  if (source === DOES_IT_PAY.id) return ofOpenDatacenter(open);
  const files = await Promise.all(
    typeof source === 'string'
      ? ['story', 'datacenter'].map((name) => fetched(`./stories/${source}/${name}.json`))
      : source.map(jsonOf),
  );
  if (files.length !== 2 || files.filter(isStory).length !== 1)
    throw new Error('A story has two files: the story and its datacenter. Select both of them together.');
  const [story, datacenter] = [files.find(isStory), files.find((file) => !isStory(file))];
  return ofFiles(story, datacenter, open, await open.entered());
};
