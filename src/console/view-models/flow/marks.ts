/** The types of the marks that the flow layer draws, and helpers for their right-angled lines. */
import { distance, type Point } from '../layout/geometry.ts';

/** `chosen` is the tone of a service that the user has clicked. */
export type FlowTone = 'ok' | 'error' | 'warning' | 'good' | 'busy' | 'chosen';

export type FlowWire = {
  points: Point[];
  tone: FlowTone;
  /** `cut`: nothing passes. `idle`: nothing is sent. `ahead`: memory will take this way next. */
  look?: 'cut' | 'idle' | 'ahead';
  /** For waiting work, the key of its tile and the id of the thing that it waits for. */
  tile?: string;
  to?: string;
  /** For memory, the step of its transfer. */
  step?: string;
};

/** A shape that travels along `points` once every `periodMs`. `phase` is the fraction of the route covered at time 0. */
export type FlowSign = {
  kind: 'dot' | 'spike' | 'square';
  tone: FlowTone;
  points: Point[];
  periodMs: number;
  phase: number;
};

/** `of`: the thing at which work waits or, if the picture does not show that, the key of the tile. */
export type WorkPile = { of: string; tone: FlowTone; dots: Point[] };

export type FlowMarks = { wires: FlowWire[]; signs: FlowSign[]; piles: WorkPile[] };

export const joinMarks = (all: readonly Partial<FlowMarks>[]): FlowMarks => ({
  wires: all.flatMap(({ wires = [] }) => wires),
  signs: all.flatMap(({ signs = [] }) => signs),
  piles: all.flatMap(({ piles = [] }) => piles),
});

const withoutStops = (points: readonly Point[]): Point[] =>
  points.filter((point, i) => i === 0 || distance(point, points[i - 1]) > 0);

/** Returns `count` evenly spaced signs. `shift` keeps the signs of different routes from moving in step. */
export const spaced = (count: number, sign: Omit<FlowSign, 'phase'>, shift = 0): FlowSign[] => {
  const points = withoutStops(sign.points);
  return Array.from({ length: points.length > 1 ? count : 0 }, (_, i) => ({
    ...sign,
    points,
    phase: (i + ((shift + 0.5) % 1)) / count,
  }));
};

/** Returns the SVG path of a wire, with rounded corners. */
export const wirePathOf = (all: readonly Point[], radius: number): string =>
  withoutStops(all)
    .map((point, i, points) => {
      if (i === 0 || i === points.length - 1) return `${i === 0 ? 'M' : 'L'}${point.x} ${point.y}`;
      const toward = (other: Point) => {
        const part = Math.min(0.5, radius / distance(point, other));
        return `${point.x + part * (other.x - point.x)} ${point.y + part * (other.y - point.y)}`;
      };
      return `L${toward(points[i - 1])}Q${point.x} ${point.y} ${toward(points[i + 1])}`;
    })
    .join('');
