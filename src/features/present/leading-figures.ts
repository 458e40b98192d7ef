/** The leading figures of the stage are about people: how much of their work has stopped, and for how long. */
import type { WorkStatus } from '../../domain/services/work.ts';
import { MINUTE, type SimMs } from '../../domain/units.ts';
import { lengthOfWait, stoppedIn } from '../../view-models/flow/work-figures.ts';
import type { TalkPosition } from './talk.ts';
import type { ShownFigure } from './use-caption.ts';

const LABELS = {
  left: 'until everyone works again',
  'so far': 'of waiting so far',
  whole: 'until everyone worked again',
};

/** With `showsPast`, a wait that has ended is still shown. */
export const leadingFigures = (
  work: WorkStatus | null | undefined,
  now: SimMs,
  showsPast: boolean,
): ShownFigure[] => {
  if (!work?.services.length) return [];
  const { wait } = work;
  const { of, text } = stoppedIn(work);
  const share = {
    value: text,
    label: `of all ${of} ${of === 'work' ? 'has' : 'have'} stopped`,
    isBad: wait?.to === null,
  };
  if (!wait || (wait.to !== null && !showsPast)) return [share];
  const { is, text: value } = lengthOfWait(wait, now);
  const time = { value, label: LABELS[is], isBad: false, isForecast: is === 'left' };
  return is === 'whole' ? [time] : [share, time];
};

/**
 * Returns a story's leading figures, which cover the whole datacenter. A scene with its own figures gets them only
 * while people wait.
 */
export const leadingInStory = ({ work, scene, at }: TalkPosition): ShownFigure[] => {
  // Figures that a story has written down are its whole message.
  if (scene.figures.some(({ of }) => of === '')) return [];
  const isOwn = scene.figures.length > 0 && work?.wait?.to !== null;
  const isEvent = scene.from < scene.to && scene.camera.sides.length === 0;
  const all = isEvent && !isOwn ? leadingFigures(work, at, (work?.wait?.to ?? -1) > scene.from) : [];
  // A plain picture shows one figure: how much has stopped, and after a minute, for how long.
  const hasLasted = at - (work?.wait?.from ?? at) >= MINUTE;
  return scene.camera.isPlain ? all.slice(hasLasted ? -1 : 0).slice(0, 1) : all;
};
