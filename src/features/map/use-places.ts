import { useMemo } from 'react';
import { useDerived } from '../../store/rows.ts';
import { stableValue } from '../../store/stable-rows.ts';
import { placesOf } from './places.ts';
import { topologyOf } from '../../explain/picture/topology.ts';

/** The frames to show for a selection, and the places in them. A heat map has no places, so it reads no virtual machine. */
export const usePlaces = (selected: string | null) =>
  useDerived(
    useMemo(
      () =>
        stableValue((state) => {
          const topology = topologyOf(state.tables, selected);
          const { frames, heat, zoomed } = topology;
          return {
            topology,
            places: heat ? [] : frames.map((frame, i) => placesOf(state, frame, i === 0 && !zoomed)),
          };
        }),
      [selected],
    ),
  );
