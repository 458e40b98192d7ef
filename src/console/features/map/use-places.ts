import { useMemo } from 'react';
import { picturePartsOf } from '../../view-models/picture/parts.ts';
import { topologyOf } from '../../view-models/picture/topology.ts';
import { useDerived } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import { placesOf } from './places.ts';
import type { MapFrame } from './scene.ts';

/**
 * Returns the frames to show for a selection, and their contents. A heat map has no placements, so it reads no virtual
 * machine.
 */
export const usePlaces = (selected: string | null, before: string | null = null) => {
  const { topology, places } = useDerived(
    useMemo(
      () =>
        stableValue((state) => {
          const all = topologyOf(state.tables, selected, before);
          const { frames, heat, zoomed } = all;
          return {
            topology: all,
            places: heat ? [] : frames.map((frame, i) => placesOf(state, frame, i === 0 && !zoomed)),
          };
        }),
      [selected, before],
    ),
  );
  // Derived separately from the placements, whose rows would otherwise be rebuilt whenever a part changes.
  const frameParts = useDerived(
    useMemo(() => stableValue((state) => places.map((frame) => picturePartsOf(state, frame))), [places]),
  );
  return { topology, framed: places.map((one, i): MapFrame => ({ places: one, parts: frameParts[i] })) };
};
