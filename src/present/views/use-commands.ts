/** The presenter's commands, shared by keys, buttons and the menu. A command that does not currently apply is omitted. */
import { useStore as useZustand } from 'zustand';
import { isAwayIn, isStuck } from '../../console/view-models/outages/down.ts';
import { currentOutage } from '../../console/view-models/outages/outage.ts';
import { lookUpId } from '../../console/view-models/picture/topology.ts';
import { call } from '../../api/client/call.ts';
import { useClient } from '../../console/api-hooks/client.tsx';
import { usePlaybackControl } from '../../console/api-hooks/commands.ts';
import { useRunAction } from '../../console/api-hooks/run-action.tsx';
import { useGoToTime } from '../../console/api-hooks/timeline.ts';
import { takesPower } from '../../simulation/domain/faults/power.ts';
import { SECOND } from '../../simulation/domain/units.ts';
import { useDatacenter } from '../../console/store/hooks.tsx';
import { useDerived } from '../../console/store/selectors/rows.ts';
import type { IconName } from '../../console/ui/controls/icons.tsx';
import type { TalkPosition, Talk } from './talk.ts';
import type { PresentationState } from './use-presentation.ts';
import { RUN_PLAN_LABEL, whyNoPlan, BRING_BACK } from './recovery-offers.ts';

/** `key` is a `KeyboardEvent.key`, with letters in uppercase. `short` is one word of the label, for a small button. */
export type PresenterCommand = {
  label: string;
  short?: string;
  icon?: IconName;
  key?: string;
  run: () => void;
};
type Clock = Partial<Record<'back' | 'pause' | 'next' | 'film', PresenterCommand | false>>;

const usePower = ({ store, selected, talk, isReadOnly }: PresentationState): PresenterCommand | false => {
  const runAction = useRunAction();
  const host = useZustand(store, ({ tables }) => lookUpId(tables.hosts, selected ?? ''));
  const cut = useZustand(
    store,
    ({ tables }) => [...tables.faults.values()].find(({ fault }) => takesPower(fault, host?.id))?.id,
  );
  if (!host || (host.power.kind === 'off' && !cut) || (isReadOnly && !talk)) return false;
  const run = () => {
    if (talk) talk.playFreely({ do: cut ? 'healFault' : 'injectFault', host: host.name });
    else if (cut) void runAction('healFault', { fault: cut });
    else void runAction('injectFault', { fault: { kind: 'nodePowerLoss', host: host.id } });
  };
  return { label: `${cut ? 'Restore' : 'Cut the'} power to ${host.name}`, key: 'K', run };
};

const useLiveClock = ({ isFilm, setFilm, isReadOnly }: PresentationState): Clock => {
  const { apiFetch, report } = useClient();
  const { mutate } = usePlaybackControl();
  const goToTime = useGoToTime();
  const isPlaying = useDatacenter(({ transport }) => transport.mode === 'playing');
  const isPast = useDatacenter(({ past }) => past !== null);
  const outage = useDerived(currentOutage);
  const replay = (from: number) =>
    void goToTime(Math.max(0, from - SECOND))
      .then(() => call(apiFetch, 'replay', { body: { kind: 'play' } }))
      .catch(report);
  if (isReadOnly) return {};
  return {
    back: outage !== null && {
      label: 'Replay the outage',
      short: 'Replay',
      icon: 'rewind',
      key: 'PageUp',
      run: () => replay(outage.since),
    },
    pause: {
      label: isPlaying ? 'Pause' : 'Play',
      icon: isPlaying ? 'pause' : 'play',
      key: ' ',
      run: () => mutate({ kind: isPlaying ? 'pause' : 'play' }),
    },
    next: isPast && { label: 'Back to now', icon: 'step', key: 'PageDown', run: () => void goToTime('live') },
    film: { label: `Turn Film speed ${isFilm ? 'off' : 'on'}`, key: 'D', run: () => setFilm(!isFilm) },
  };
};

const storyClock = (
  talk: Talk,
  { isPlaying }: TalkPosition,
  { library: { leading, onEnd }, story, openMenu }: PresentationState,
): Clock => {
  const following = leading[(leading.indexOf(story.id ?? '') + 1) % leading.length];
  const next = (current: Talk) => current.next() || (onEnd ? onEnd() : openMenu(following));
  const pause = (current: Talk) => {
    const position = current.position.getState();
    if (position.at < position.scene.to) current.setPlaying(!position.isPlaying);
    else next(current);
  };
  // While a beat plays, the keys need nothing of the later ones.
  const run = (input: (current: Talk) => void) => () => {
    const { at, beat, scene, isWaiting } = talk.position.getState();
    if (at < scene.to && !isWaiting) input(talk);
    else talk.whenReady(beat + 1, input);
  };
  return {
    back: { label: 'Back', icon: 'step-back', key: 'PageUp', run: run((current) => current.back()) },
    pause: {
      label: isPlaying ? 'Pause' : 'Play',
      icon: isPlaying ? 'pause' : 'play',
      key: ' ',
      run: run(pause),
    },
    next: { label: 'Next', icon: 'step', key: 'PageDown', run: run(next) },
  };
};

/** Offers recovery while virtual machines stay down or are away from home, and no recovery is in progress. */
const useBringBack = ({ talk, isReadOnly, openMenu }: PresentationState): PresenterCommand | false => {
  const isNeeded = useDatacenter(
    (state) =>
      !state.isRedacted && (isStuck(state.diagnosis) || isAwayIn(state)) && whyNoPlan(state) === null,
  );
  return (
    isNeeded &&
    !talk &&
    !isReadOnly && { label: 'Bring back…', key: 'R', run: () => openMenu(RUN_PLAN_LABEL, BRING_BACK) }
  );
};

export const useCommands = (show: PresentationState) => {
  const { talk, position, screen, windows, cover, setCover } = show;
  const liveClock = useLiveClock(show);
  const clock: Clock =
    show.lead?.clock(() => show.openMenu()) ??
    (talk && position ? storyClock(talk, position, show) : liveClock);
  return {
    ...clock,
    power: usePower(show),
    bringBack: useBringBack(show),
    menu: {
      label: 'Stories and menu',
      key: 'Escape',
      run: () => (cover === 'menu' ? setCover(null) : show.openMenu()),
    },
    black: {
      label: cover === 'black' ? 'Show the stage' : 'Black screen',
      key: 'B',
      run: () => setCover(cover === 'black' ? null : 'black'),
    },
    fullScreen: {
      label: 'Full screen',
      key: 'F',
      run: () => show.fullScreen.set(!screen.document.fullscreenElement),
    },
    window: {
      label: windows.second ? 'Use one window' : 'Second window',
      key: 'W',
      run: () => show.attempt(windows.second ? windows.close : windows.open),
    },
    leave: { label: 'Leave the stage', key: 'Q', run: show.library.onEnd ?? show.leave },
  };
};

export type PresenterCommands = ReturnType<typeof useCommands>;
