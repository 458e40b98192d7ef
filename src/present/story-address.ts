/** Opens a story through the URL, with a parameter that returns to Learn when the story ends, even after a reload. */
import { parseRoute, formatRoute } from '../console/routing/routing.ts';

const FROM_LEARN = '&from=learn';

/** The id of the story that a shared HTML file contains. */
export const SHARED_STORY = 'shared';

export const watchStory = (id: string): void => {
  const address = formatRoute(parseRoute(location.hash.slice(1)));
  location.replace(`#${address}${address.includes('?') ? '&' : '?'}story=${id}${FROM_LEARN}`);
};

/** The stage removes its own URL parameters and appends them again, so this one may come first. */
export const isFromLearn = (): boolean => /[?&]from=learn\b/.test(location.hash);
