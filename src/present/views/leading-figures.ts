/** The leading figures of the stage are about people: the business impact, and how long they wait. */
import { timeLeftText } from '../../simulation/domain/diagnosis/wording.ts';
import {
  isWaiting,
  type BusinessImpact,
  type IncidentPeriod,
} from '../../simulation/domain/services/business-impact.ts';
import { incidentLengthText, shareText } from '../../simulation/domain/services/impact-text.ts';
import { MINUTE, type SimMs } from '../../simulation/domain/units.ts';
import type { TalkPosition } from './talk.ts';
import type { ShownFigure } from './use-caption.ts';

const timeOf = (
  { worksAgainAt, hindered }: BusinessImpact,
  incident: IncidentPeriod,
  now: SimMs,
): ShownFigure => {
  if (worksAgainAt !== null) {
    const value = timeLeftText(worksAgainAt - now);
    return { value, label: 'until everyone works again', isBad: false, isForecast: true };
  }
  const soFar = hindered.some(isWaiting) ? 'of waiting so far' : 'of lost time so far';
  const label = incident.to === null ? soFar : 'until everyone worked again';
  return { value: incidentLengthText(incident), label, isBad: false };
};

/** With `showsPast`, an incident that has ended is still shown. */
export const leadingFigures = (
  impact: BusinessImpact | null | undefined,
  now: SimMs,
  showsPast: boolean,
): ShownFigure[] => {
  if (!impact || impact.share === null) return [];
  const { incident } = impact;
  const share = { value: shareText(impact.share), label: 'business impact', isBad: impact.share > 0 };
  if (!incident?.hasUsers || (incident.to !== null && !showsPast)) return [share];
  const time = timeOf(impact, incident, now);
  return incident.to === null ? [share, time] : [time];
};

/**
 * Returns a story's leading figures, which cover the whole datacenter. A scene with its own figures gets them only
 * while people wait.
 */
export const leadingInStory = ({ impact, scene, at }: TalkPosition): ShownFigure[] => {
  // Figures that a story has written down are its whole message.
  if (scene.figures.some(({ of }) => of === '')) return [];
  const isOwn = scene.figures.length > 0 && !impact?.hindered.some(isWaiting);
  const isEvent = scene.from < scene.to && scene.camera.sides.length === 0;
  const all = isEvent && !isOwn ? leadingFigures(impact, at, (impact?.incident?.to ?? -1) > scene.from) : [];
  // A plain picture shows one figure: how much has stopped, and after a minute, for how long.
  const hasLasted = (impact?.incident?.ms ?? 0) >= MINUTE;
  return scene.camera.isPlain ? all.slice(hasLasted ? -1 : 0).slice(0, 1) : all;
};
