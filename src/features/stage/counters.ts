/** The figures of a scene while it plays. */
import type { Figure, Scene } from '../../domain/story.ts';

export type Counter = Figure & { isBad: boolean };
type Measure = (figure: string) => Pick<Figure, 'value' | 'amount'>;

const LOSSES = /^(outage|longest|downtime|unavailable|cost)\b/;

/** For a scene that plays and names no figures: a clock for each side, or what users notice of the whole. */
const usualFigures = ({ camera: { sides } }: Scene, hasMoney: boolean): Pick<Figure, 'label' | 'of'>[] => {
  if (sides.some(({ of }) => of.length > 1)) return [];
  if (sides.length === 2) return sides.map(({ label, of }) => ({ label, of: `outage of ${of[0]}` }));
  const [side] = sides;
  // The figures of a host are those of the machines that it had at the start, which may not be the ones in the picture.
  const scope = side && !side.hosts.includes(side.of[0]) ? ` of ${side.of[0]}` : '';
  const other = hasMoney
    ? { label: 'Cost so far', of: `cost${scope}` }
    : { label: 'Unavailable', of: `unavailable${scope}` };
  return [{ label: 'Longest downtime', of: `longest${scope}` }, other];
};

/** A loss is bad, and red, while virtual machines that it counts are unavailable. */
export const countersOf = (scene: Scene, measure: Measure, hasMoney: boolean): Counter[] =>
  (scene.figures.length > 0 || scene.from === scene.to ? scene.figures : usualFigures(scene, hasMoney)).map(
    ({ label, of }) => ({
      label,
      of,
      ...measure(of),
      isBad: LOSSES.test(of) && measure(of.replace(LOSSES, 'unavailable')).amount > 0,
    }),
  );
