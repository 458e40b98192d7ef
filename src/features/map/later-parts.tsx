/** What the picture shows only after something has happened, or only in other designs than the first. The first picture does not wait for it. */
import type { ComponentType } from 'react';
import { later, laterValue } from '../../ui/loading/later.tsx';
import { Part } from '../../ui/loading/part.tsx';

const laterLine = <P extends object>(name: string, load: () => Promise<ComponentType<P>>) => {
  const Line = later(load);
  return (props: P) => (
    <Part name={name} look="line" loading={null}>
      <Line {...props} />
    </Part>
  );
};

const forecasts = () => import('./drop-downtime.tsx');
const details = () => import('./selection-details.tsx');

export const MoveHere = laterLine('The move', async () => (await forecasts()).MoveHere);
export const DragGhost = laterLine('The forecast', async () => (await import('./drag-ghost.tsx')).DragGhost);
export const HeatMap = laterLine('The map', async () => (await import('./heat-map.tsx')).HeatMap);
export const DetailsLine = laterLine('The details', async () => (await details()).DetailsLine);
export const SelectedDetails = laterLine('The details', async () => (await details()).SelectedDetails);

export const [useMore, MoreMissing] = laterValue(() => import('./more.ts'));
