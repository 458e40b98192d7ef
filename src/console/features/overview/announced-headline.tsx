/** Announces changes of the headline to screen readers, in every view. */
import { useEffect, useRef, useState } from 'react';
import { useFilm } from '../../api-hooks/film.ts';
import type { Film } from '../../../simulation/domain/film/film.ts';
import { sentences } from '../../../simulation/domain/diagnosis/wording.ts';
import { headlineOf } from '../../view-models/headline/headline.ts';
import { currentOutage } from '../../view-models/outages/outage.ts';
import { currentProblems } from '../../view-models/problems/problems.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { useStoreToSubscribe } from '../../store/hooks.tsx';

/** A sentence takes about this long to speak. */
const PAUSE_MS = 2_000;

/**
 * Computing the headline scans all virtual machines. Above this count, it is announced only for failures, and less
 * often.
 */
const MANY_MACHINES = 2_000;

/** Matches durations and percentages, so that a countdown does not count as a change. */
const DURATIONS = /(?:[\d.,]+ (?:ms|s|min|h|d|%)(?![a-z]) ?)+/g;

const textIn = (store: DatacenterStore, film: Film | null): string => {
  const state = store.getState();
  const { services, business } = state.impact ?? {};
  const { sentence, detail } = headlineOf(
    state,
    currentOutage(store),
    currentProblems(store),
    services?.troubled,
    business,
    film,
  );
  return sentences(sentence, detail);
};

export function AnnouncedHeadline() {
  const store = useStoreToSubscribe();
  const [announced, announce] = useState('');
  const film = useFilm();
  const known = useRef<string>(undefined);
  useEffect(() => {
    known.current ??= textIn(store, film).replaceAll(DURATIONS, '');
    let timer: ReturnType<typeof setTimeout> | undefined;
    const check = () => {
      timer = undefined;
      const now = textIn(store, film);
      const news = now.replaceAll(DURATIONS, '');
      if (news !== known.current) announce(now);
      known.current = news;
    };
    // A film can arrive long after the last frame, and changes the first sentence.
    timer = setTimeout(check, PAUSE_MS);
    const stop = store.subscribe((now, before) => {
      const load = Math.max(1, now.tables.vms.size / MANY_MACHINES);
      const hasNews =
        load > 1
          ? now.diagnosis !== before.diagnosis || now.tables.faults !== before.tables.faults
          : now.revision !== before.revision ||
            now.impact?.business.hindered.length !== before.impact?.business.hindered.length;
      if (hasNews) timer ??= setTimeout(check, load * PAUSE_MS);
    });
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [store, film]);
  return announced && <p key={announced}>{announced}</p>;
}
