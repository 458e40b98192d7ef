/**
 * Gives each beat of a bundled story a URL, such as `#/overview?story=a-dead-node&beat=3`, which survives a reload.
 * With `&at=9000`, the beat is paused at that simulated millisecond. `&hour=5000` is the choice on a closing board.
 */
import { useEffect, useEffectEvent } from 'react';
import { HOUR_RANGE } from '../../simulation/domain/replay/insurance.ts';
import { shown } from '../../simulation/domain/text/shown.ts';
import type { PresentationState } from './use-presentation.ts';

const partsOfAddress = () => {
  const [path, search] = location.hash.slice(1).split('?', 2);
  return { path: path.startsWith('/') ? path : '/overview', values: new URLSearchParams(search) };
};

export const storyInAddress = (): string | null => partsOfAddress().values.get('story');

/** Writes the position into the URL, and keeps the route of the view behind the stage. */
const write = (position: { story: string; beat: string; hour?: string } | null): void => {
  const { path, values } = partsOfAddress();
  for (const key of ['story', 'beat', 'hour'] as const)
    if (position?.[key]) values.set(key, position[key]);
    else values.delete(key);
  values.delete('at');
  const search = values.toString().replaceAll('%3A', ':');
  history.replaceState(null, '', `#${path}${search && `?${search}`}`);
};

export const useAddress = ({ story, position, library, attempt, lead }: PresentationState): void => {
  const beat = position?.beat ?? 0;
  const hour = position?.hour;
  const follow = useEffectEvent(() => {
    const { values } = partsOfAddress();
    const written = values.get('story');
    const id = library.aliases.get(written ?? '') ?? written;
    // An alias opens its story at the beginning.
    const wanted = id === written ? Math.max(0, (Math.trunc(Number(values.get('beat'))) || 0) - 1) : 0;
    const chosen = Number(values.get('hour'));
    const start = {
      beat: wanted,
      hour: chosen >= HOUR_RANGE.min && chosen <= HOUR_RANGE.max ? chosen : undefined,
    };
    const at = /^\d+$/.test(values.get('at') ?? '') ? Number(values.get('at')) : undefined;
    if (id === null || lead || (written === story.id && wanted === beat && at === undefined)) return;
    attempt(() => {
      if (id === story.id) return story.talk?.whenReady(wanted, (talk) => talk.showAt(wanted, at));
      if (library.stories.some((one) => one.id === id)) return story.open(id, { ...start, at });
      write(null);
      throw new Error(`There is no story ${shown(id)}. Choose one from the list.`);
    });
  });
  useEffect(() => {
    const listener = () => follow();
    listener();
    addEventListener('hashchange', listener);
    return () => removeEventListener('hashchange', listener);
  }, []);
  useEffect(() => {
    if (story.id === null) return;
    write({ story: story.id, beat: String(beat + 1), hour: hour?.toString() });
    return () => write(null);
  }, [story.id, beat, hour]);
};
