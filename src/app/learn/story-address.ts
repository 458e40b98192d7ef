/** Learn opens a story by its address, with a mark that leads back to Learn at its end, also after a reload. */
import { readPlace, writePlace } from '../routing/routing.ts';

const FROM_LEARN = '&from=learn';

export const watchStory = (id: string): void => {
  const place = writePlace(readPlace(location.hash.slice(1)));
  location.replace(`#${place}${place.includes('?') ? '&' : '?'}story=${id}${FROM_LEARN}`);
};

/** The stage removes its own values from the address and appends them again, so the mark may come first. */
export const isFromLearn = (): boolean => /[?&]from=learn\b/.test(location.hash);
