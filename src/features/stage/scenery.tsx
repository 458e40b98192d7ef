/** The middle of the stage: the datacenter, or the comparison that a story shows in its place. */
import { currentOutage } from '../../explain/outage.ts';
import type { Camera, StoryAmounts } from '../../domain/runs/story.ts';
import { MINUTE } from '../../domain/units.ts';
import { useDatacenter } from '../../store/hooks.tsx';
import { useDerived } from '../../store/rows.ts';
import { Bars, Plan } from './figures.tsx';
import { Picture } from './picture/picture.tsx';
import type { Position } from './talk.ts';

type SceneryProps = {
  position: Position | null;
  money?: StoryAmounts | null;
  selected: string | null;
  onSelect: (id: string | null) => void;
};

const EVERYTHING: Camera = { sides: [], detail: null };
const MOVES_ARE_NEWS_MS = 3 * MINUTE;

export const hasBars = (position: Position | null): boolean =>
  position?.scene.camera.detail === 'cost' && position.scene.figures.length > 0;

export function Scenery({ position, money, selected, onSelect }: SceneryProps) {
  const outage = useDerived(currentOutage);
  const now = useDatacenter(({ at }) => at);
  if (position?.scene.plan) return <Plan plan={position.scene.plan} />;
  if (position && hasBars(position)) return <Bars figures={position.figures} money={money} />;
  // In a story, the news is whatever followed from its latest action.
  const newsSince = position
    ? (position.scenario.orders.findLast(({ at }) => at <= now)?.at ?? 0)
    : (outage?.since ?? Math.max(0, now - MOVES_ARE_NEWS_MS));
  return (
    <Picture
      view={{ camera: position?.scene.camera ?? EVERYTHING, selected, newsSince }}
      onSelect={onSelect}
    />
  );
}
