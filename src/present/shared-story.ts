import type { StoryLibrary } from './views/use-story.ts';
import type { ReadShared } from '../simulation/replay/files/shared-file.ts';
import { SHARED_STORY } from './story-address.ts';

type Stories = Pick<StoryLibrary, 'stories' | 'leading' | 'open'>;

const CARD = {
  topic: 'Shared with you',
  shows: 'The story that was shared with you.',
  takes: 'In this file',
  audience: '',
};

/** Lists the story of a shared HTML file first, under an id of its own, so that its beats have addresses. */
export const withSharedStory = (library: Stories, carried: ReadShared | null): Stories => {
  if (!carried?.ok || carried.kind !== 'story') return library;
  const { title, file, money } = carried;
  return {
    stories: [{ ...CARD, id: SHARED_STORY, title: `Shared: ${title}` }, ...library.stories],
    leading: [SHARED_STORY, ...library.leading],
    open: async (source, watch) => {
      if (source !== SHARED_STORY) return library.open(source, watch);
      const opened = await library.open([new File([file], 'The shared story')], watch);
      return { ...opened, shared: { money, place: document.baseURI } };
    },
  };
};
