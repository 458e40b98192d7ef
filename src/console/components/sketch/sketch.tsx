/**
 * A small drawing of a fault or a story: up to four hosts between a switch and their storage. Only the cause is solid
 * red, and planned work is violet.
 */
import { sum } from '../../../lib/format/numbers.ts';
import type { Sketch, SketchedPart } from '../../../simulation/domain/faults/sketch.ts';
import './sketch.css';

const PITCH = 52;
/** The gap between two designs that are compared. */
const GAP = 20;
const MACHINES = [
  [8, 34],
  [22, 34],
  [8, 48],
  [22, 48],
];
/** The center of the mark on a part that is too small to turn red, from the left edge of the target. */
const MARKS: Partial<Record<SketchedPart, [x: number, y: number]>> = {
  guest: [32, 34],
  path: [29, 82],
  cable: [20, 16],
  drive: [20, 103],
  split: [46, 10],
  other: [46, 82],
};

const leftOf = (place: number): number => 6 + PITCH * place;

/** The second host stands for the target. */
const targetOf = ({ hosts }: Sketch): number => Math.min(1, hosts - 1);

const firstSiteOf = ({ hosts, lost, part }: Sketch): number =>
  (part !== 'host' && lost) || Math.ceil(hosts / 2);

const isLost = (sketch: Sketch, place: number): boolean => {
  const { part, hosts, lost = 1 } = sketch;
  if (part === 'site' || part === 'ruinedSite') return place < firstSiteOf(sketch);
  if (part === 'host') return lost === 1 ? place === targetOf(sketch) : place >= hosts - lost;
  return part === 'all' || part === 'locked' || part === 'ruins';
};

const isRuin = ({ part }: Sketch): boolean => part === 'ruinedSite' || part === 'ruins';

function Cross({ x, y, size }: { x: number; y: number; size: number }) {
  return (
    <path
      className="cross"
      d={`m${x - size / 2} ${y - size / 2} ${size} ${size}m0-${size}-${size} ${size}`}
    />
  );
}

/** A dark stump inside the dotted outline of what stood there. */
function Ruin({ x, y, width, height }: Record<'x' | 'y' | 'width' | 'height', number>) {
  const teeth = Array.from({ length: Math.round(width / 10) + 1 }, (_, i) => i);
  const edge = teeth.map((i) => `${x + (i * width) / (teeth.length - 1)} ${y + height / 2 - (i % 2) * 5}`);
  return (
    <>
      <rect className="outline" {...{ x, y, width, height }} rx="3" />
      <path className="ruin" d={`M${x} ${y + height}L${edge.join(' ')}V${y + height}z`} />
    </>
  );
}

const machineLookOf = (sketch: Sketch, place: number, seat: number): string => {
  const { part, work, hosts } = sketch;
  if (part === 'switch' || part === 'array' || part === 'ruinedArray') return 'hit';
  if (work === 'copy') return place === hosts - 1 ? 'copy' : 'solid';
  if (work !== 'move' && work !== 'drain') return 'solid';
  if (place === 0 && seat === 3) return 'copy';
  return place === hosts - 1 && seat === 2 ? 'busy' : 'solid';
};

function HostBox({ place, sketch }: { place: number; sketch: Sketch }) {
  const x = leftOf(place);
  const box = (look?: string) => <rect className={look} x={x} y="26" width="40" height="40" rx="5" />;
  if (isLost(sketch, place))
    return (
      <>
        {box('cause')}
        {sketch.part === 'locked' ? (
          <path className="cross" d={`M${x + 12} 45h16v11h-16zm4 0v-5a4 4 0 0 1 8 0v5`} />
        ) : (
          <Cross x={x + 20} y={46} size={14} />
        )}
      </>
    );
  if (place === 0 && (sketch.work === 'restart' || sketch.work === 'drain'))
    return (
      <>
        {box('busy')}
        <path className="cross" d={`M${x + 29} 49a9.5 9.5 0 1 1-1-8m1-6v6.5h-6.5`} />
      </>
    );
  return (
    <>
      {box()}
      {MACHINES.map(([left, y], seat) => (
        <rect
          key={seat}
          className={machineLookOf(sketch, place, seat)}
          x={x + left}
          y={y}
          width="10"
          height="10"
          rx="2"
        />
      ))}
    </>
  );
}

function Host({ place, sketch }: { place: number; sketch: Sketch }) {
  const [x, { part }] = [leftOf(place), sketch];
  if (isRuin(sketch) && isLost(sketch, place)) return <Ruin x={x} y={26} width={40} height={40} />;
  const isCut = isLost(sketch, place) || part === 'array' || part === 'ruinedArray';
  return (
    <>
      <path className={isCut ? 'cut' : undefined} d={`M${x + 11} 66v32`} />
      <path
        className={isCut || (part === 'path' && place === targetOf(sketch)) ? 'cut' : undefined}
        d={`M${x + 29} 66v32`}
      />
      <HostBox place={place} sketch={sketch} />
      {sketch.hasVotes && !isLost(sketch, place) && <circle className="vote" cx={x + 38} cy="26" r="5" />}
    </>
  );
}

/** Returns the first and the last host of each piece of storage. */
const storesOf = (sketch: Sketch): [first: number, last: number][] => {
  const { hosts, part, storage } = sketch;
  if (storage === 'pool' || part === 'drive') return Array.from({ length: hosts }, (_, i) => [i, i]);
  const first = firstSiteOf(sketch);
  const hasSites = (storage === 'sites' || part === 'site' || part === 'ruinedSite') && first < hosts;
  return hasSites
    ? [
        [0, first - 1],
        [first, hosts - 1],
      ]
    : [[0, hosts - 1]];
};

function Storage({ sketch }: { sketch: Sketch }) {
  const { part } = sketch;
  return storesOf(sketch).map(([first, last]) => {
    const [x, width] = [leftOf(first), PITCH * (last - first) + 40];
    const isDead = part === 'array' || (part !== 'host' && isLost(sketch, first));
    return part === 'ruinedArray' || (isDead && isRuin(sketch)) ? (
      <Ruin key={x} x={x} y={96} width={width} height={16} />
    ) : (
      <rect key={x} className={isDead ? 'cause' : 'solid'} x={x} y="98" width={width} height="14" rx="3" />
    );
  });
}

function Mark({ sketch }: { sketch: Sketch }) {
  const mark = sketch.part && MARKS[sketch.part];
  if (!mark) return null;
  const [x, y, isGuest] = [leftOf(targetOf(sketch)) + mark[0], mark[1], sketch.part === 'guest'];
  return (
    <>
      {sketch.part === 'split' && <path className="cut" d={`M${x} 10v84`} />}
      {isGuest ? (
        <rect className="disc" x={x - 13} y={y - 13} width="26" height="26" rx="5" />
      ) : (
        <circle className="disc" cx={x} cy={y} r="9" />
      )}
      <Cross x={x} y={y} size={isGuest ? 9 : 6} />
    </>
  );
}

function Design({ sketch: whole }: { sketch: Sketch }) {
  // A move to a host that fails later would look like a move to a dead one.
  const sketch = { ...whole, work: isLost(whole, whole.hosts - 1) ? undefined : whole.work };
  const { hosts, part, work } = sketch;
  const places = Array.from({ length: hosts }, (_, place) => place);
  const [middle, last] = [(PITCH * hosts) / 2, leftOf(hosts - 1) + 20];
  const isSwitchDead = part === 'switch' || part === 'all';
  return (
    <>
      <path
        className={isSwitchDead ? 'cut' : undefined}
        d={`M26 10H${last}${places.map((place) => `M${leftOf(place) + 20} 10V26`).join('')}`}
      />
      {places.map((place) => (
        <Host key={place} place={place} sketch={sketch} />
      ))}
      <rect
        className={isSwitchDead ? 'cause' : 'solid'}
        x={middle - 18}
        y="3"
        width="36"
        height="14"
        rx="7"
      />
      <Storage sketch={sketch} />
      {(part === 'switch' || part === 'array') && (
        <Cross x={middle} y={part === 'array' ? 105 : 10} size={6} />
      )}
      {work && work !== 'restart' && hosts > 1 && (
        <path className="way" d={`M26 68v18H${last}v-17m-6 7 6-7 6 7`} />
      )}
      <Mark sketch={sketch} />
    </>
  );
}

/** Several `designs` stand side by side. */
export function SketchView({ designs }: { designs: readonly Sketch[] }) {
  const startOf = (count: number) => sum(designs.slice(0, count).map(({ hosts }) => PITCH * hosts + GAP));
  return (
    <svg className="sketch" viewBox={`0 0 ${startOf(designs.length) - GAP} 112`} aria-hidden="true">
      {designs.map((sketch, i) => (
        <g key={i} transform={`translate(${startOf(i)})`}>
          <Design sketch={sketch} />
        </g>
      ))}
    </svg>
  );
}
