/** The picture of each cluster with its weak parts. Choosing a part shows what its loss takes down, and its fix. */
import { useState } from 'react';
import type { Analysis } from '../../domain/weak-points/analysis.ts';
import { drawingsOf } from '../../explain/plan-picture/drawing.ts';
import { marksOf, placeOfPart, type PlanPart } from '../../explain/plan-picture/marks.ts';
import { PlanPicture } from '../../explain/plan-picture/plan-picture.tsx';
import { useStore } from '../../store/hooks.tsx';

/** Those of a larger datacenter would push the weak points out of sight. */
const MOST_PICTURES = 3;

/** It keeps the datacenter with which it was first drawn, so give it a new key for each analysis. */
export function RiskPicture({ analysis }: { analysis: Analysis }) {
  const store = useStore();
  const [drawings] = useState(() => drawingsOf(store.getState()));
  const [chosen, choose] = useState<PlanPart | null>(null);
  const place = chosen ? placeOfPart(analysis, chosen) : -1;
  const marks = marksOf(analysis, place < 0 ? null : place);
  return (
    drawings.length <= MOST_PICTURES && (
      <div>
        {drawings.map((drawing, i) => (
          <PlanPicture key={i} drawing={drawing} marks={marks} onChoose={choose} />
        ))}
      </div>
    )
  );
}
