import type { ReactNode } from 'react';
import type { Size } from '../../view-models/layout/geometry.ts';
import { classes, variables } from './thing.tsx';

type ZoomedProps = { size: Size; zoom: number; className?: string | false; children: ReactNode };

/** Enlarges a picture that is laid out in the layout's pixels. `data-zoom` tells the still that another zoom is another form. */
export function Zoomed({ size: { w, h }, zoom, className, children }: ZoomedProps) {
  return (
    <div className="map-zoomed" style={{ height: h * zoom }} data-zoom={zoom.toFixed(2)}>
      <div
        className={classes('map-frame', className)}
        style={{ width: w, height: h, ...variables({ '--zoom': zoom }) }}
      >
        {children}
      </div>
    </div>
  );
}
