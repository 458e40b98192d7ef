/**
 * Gives each beat of a bundled story an address, such as `#/overview?story=a-dead-node&beat=3`, which a reload returns to.
 * With `&at=9000`, the beat is paused at that simulated millisecond.
 */
import { useEffect, useEffectEvent } from 'react';
import { shown } from '../../domain/text/shown.ts';
import type { Show } from './use-show.ts';

const partsOfAddress = () => {
  const [path, search] = location.hash.slice(1).split('?', 2);
  return { path: path.startsWith('/') ? path : '/overview', values: new URLSearchParams(search) };
};

/** The view behind the stage keeps its part of the address. */
const write = (position: { story: string; beat: string } | null): void => {
  const { path, values } = partsOfAddress();
  for (const key of ['story', 'beat'] as const)
    if (position) values.set(key, position[key]);
    else values.delete(key);
  values.delete('at');
  const search = values.toString().replaceAll('%3A', ':');
  history.replaceState(null, '', `#${path}${search && `?${search}`}`);
};

export const useAddress = ({ story, position, library, attempt, cover, openMenu }: Show): void => {
  const beat = position?.beat ?? 0;
  // The menu shows how far a story is prepared, and closes when the story is ready.
  const isPreparing = library.progress !== null;
  const showProgress = useEffectEvent(() => {
    const id = partsOfAddress().values.get('story');
    if (id !== null && cover === null) openMenu(id);
  });
  useEffect(() => {
    if (isPreparing) showProgress();
  }, [isPreparing]);
  const follow = useEffectEvent(() => {
    const { values } = partsOfAddress();
    const id = values.get('story');
    const wanted = Math.max(0, (Math.trunc(Number(values.get('beat'))) || 0) - 1);
    const at = /^\d+$/.test(values.get('at') ?? '') ? Number(values.get('at')) : undefined;
    if (id === null || (id === story.id && wanted === beat && at === undefined)) return;
    attempt(() => {
      if (id === story.id) return story.talk?.showAt(wanted, at);
      if (library.stories.some((one) => one.id === id)) return story.open(id, wanted, at);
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
    write({ story: story.id, beat: String(beat + 1) });
    return () => write(null);
  }, [story.id, beat]);
};
