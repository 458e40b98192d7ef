/**
 * Lazily loads the components that appear only after an event or in designs other than the first, so that the first
 * render does not wait for them.
 */
import { type ComponentType, createContext, use } from 'react';
import { lazyComponent, lazyValue } from '../../ui/loading/lazy.tsx';
import { Part } from '../../ui/loading/part.tsx';

const lazyLine = <P extends object>(name: string, load: () => Promise<ComponentType<P>>) => {
  const Line = lazyComponent(load);
  return (props: P) => (
    <Part name={name} look="line" loading={null}>
      <Line {...props} />
    </Part>
  );
};

const forecasts = () => import('./drop-downtime.tsx');
const details = () => import('./selection-details.tsx');

export const MoveHere = lazyLine('The move', async () => (await forecasts()).MoveHere);
export const DragGhost = lazyLine('The forecast', async () => (await import('./drag-ghost.tsx')).DragGhost);
export const HeatMap = lazyLine('The map', async () => (await import('./heat-map.tsx')).HeatMap);
export const DetailsLine = lazyLine('The details', async () => (await details()).DetailsLine);
export const SelectedDetails = lazyLine('The details', async () => (await details()).SelectedDetails);

const [useLazyMore, Missing] = lazyValue(() => import('./more.ts'));
export const MoreMissing = Missing;

/** A picture that must be whole when it is first drawn, as for a print, imports these parts itself. */
export const MoreContext = createContext<ReturnType<typeof useLazyMore>>(null);

export const useMore = () => {
  const [given, loaded] = [use(MoreContext), useLazyMore()];
  return given ?? loaded;
};
