/**
 * Paces the clock through the film of the last action. The worker changes the speed, because a page sees time only in
 * frames, and too late to slow down for the last moments.
 */
import { useEffect, useEffectEvent, useState, useSyncExternalStore } from 'react';
import { useStore as useValue } from 'zustand';
import { call } from '../../../api/client/call.ts';
import { useClient } from '../../api-hooks/client.tsx';
import { clockOperationOf } from '../../api-hooks/commands.ts';
import { useFilm } from '../../api-hooks/film.ts';
import type { Film } from '../../../simulation/domain/film/film.ts';
import { paceOf, type PaceLeg } from '../../../simulation/domain/film/pace.ts';
import { useDatacenter, useStableValue, useStore } from '../../store/hooks.tsx';
import { film, resumeFilm, type FilmStart } from '../../store/window/film.ts';
import { openDialogs } from '../../ui/layout/open-dialogs.ts';
import type { ViewName } from '../../ui/layout/views.ts';

/** The views that draw what happens. In the others, a person is reading. */
const PLAYING_VIEWS: ReadonlySet<ViewName> = new Set<ViewName>([
  'overview',
  'hosts',
  'virtual-machines',
  'storage',
  'services',
]);

const TEXT_FIELD = 'textarea, input:not([type=checkbox], [type=radio], [type=range])';

const isTyping = (): boolean => document.activeElement?.matches(TEXT_FIELD) ?? false;

const onFocusChange = (notify: () => void) => {
  const stop = new AbortController();
  for (const type of ['focusin', 'focusout'])
    document.addEventListener(type, notify, { signal: stop.signal });
  return () => stop.abort();
};

const useIsHeld = (view: ViewName): boolean => {
  const isOnStage = useValue(film, (state) => state.isOnStage);
  const isScripted = useValue(film, (state) => state.isScripted);
  const isCovered = useValue(openDialogs) > 0;
  const isInField = useSyncExternalStore(onFocusChange, isTyping);
  return isCovered || (!isScripted && (isInField || !(isOnStage || PLAYING_VIEWS.has(view))));
};

const end = () => film.setState({ mode: 'off' });

/** Whether a film continues another: it has the same gesture, or its action is a step of the other's plan. */
const continues = (next: Film, earlier: Film): boolean =>
  next.from === earlier.from || earlier.steps.some(({ id }) => id === next.because);

/** Returns the film to play. This window's own ends when it is over, or when an action from elsewhere replaces it. */
const usePlayedFilm = (latest: Film | null): Film | null => {
  const { mode, start } = useValue(film);
  const [own, setOwn] = useState<{ start: FilmStart; film: Film } | null>(null);
  const isNew =
    latest !== null && (latest.because > start.after || (start.isPlan && latest.steps.length > 0));
  const isOwn = isNew && (own?.start !== start || continues(latest, own.film));
  if (isOwn && (own?.start !== start || own.film !== latest)) setOwn({ start, film: latest });
  const isOver = useDatacenter(({ at }) => latest !== null && at >= latest.to);
  const isEnding = mode === 'own' && isNew && (isOver || !isOwn);
  useEffect(() => {
    if (isEnding) end();
  }, [isEnding]);
  return !isOver && (mode === 'on' || isOwn) ? latest : null;
};

let sent: Promise<unknown> = Promise.resolve();

function Pacing({ view }: { view: ViewName }) {
  const { apiFetch, view: shown } = useClient();
  const [played, isHeld] = [usePlayedFilm(useFilm()), useIsHeld(view)];
  const legs = useStableValue(played && !isHeld ? paceOf(played) : null);
  // Every action ends the pace in the worker, even if the new film has the same legs.
  const because = played?.because;
  const send = useEffectEvent((next: PaceLeg[]) => {
    const request = () => call(apiFetch, clockOperationOf(shown), { body: { kind: 'pace', legs: next } });
    // Requests must arrive in order. A refused one is harmless: the clock then runs at 1×.
    sent = sent.then(request).catch(() => undefined);
  });
  useEffect(() => {
    if (legs) send(legs);
  }, [legs, because]);
  const isPaced = legs !== null;
  useEffect(() => (isPaced ? () => send([]) : undefined), [isPaced]);
  return null;
}

export function ConsoleFilm({ view }: { view: ViewName }) {
  const store = useStore();
  const isOn = useValue(film, ({ mode }) => mode !== 'off');
  useEffect(
    () =>
      store.subscribe(({ datacenter, epoch, transport }, before) => {
        if (before.datacenter === null) return;
        const isOverruled = transport.speed !== 1 && transport.speed !== before.transport.speed;
        // A newly opened lesson or question sets its own speed, and Undo ends the film.
        if (datacenter?.run !== before.datacenter.run) film.setState({ mode: 'off', isChosen: false });
        else if (isOverruled || (epoch !== before.epoch && film.getState().mode === 'own')) end();
      }),
    [store],
  );
  // A recovery lasts for days, so its film goes on after a reload.
  const isOpen = useDatacenter(({ datacenter }) => datacenter !== null);
  useEffect(() => {
    const state = store.getState();
    if (isOpen && state.tables.disasters.size > 0 && film.getState().mode === 'off') resumeFilm(state);
  }, [isOpen, store]);
  return isOn && <Pacing view={view} />;
}
