/** A small drawing of a fault: four hosts between a switch and their storage. Only the cause is solid red. */

/** What a drawing marks. The second host, or the first two as a site, stands for the target. */
export type SketchedPart =
  | 'host'
  | 'site'
  | 'all'
  | 'switch'
  | 'array'
  | 'guest'
  | 'path'
  | 'cable'
  | 'drive'
  | 'ruinedArray'
  | 'ruinedSite'
  | 'ruins'
  | 'locked';

const HOSTS = [6, 58, 110, 162];
const MACHINES = [
  [8, 34],
  [22, 34],
  [8, 48],
  [22, 48],
];
const DEAD: Partial<Record<SketchedPart, number[]>> = {
  host: [1],
  site: [0, 1],
  all: [0, 1, 2, 3],
  locked: [0, 1, 2, 3],
};
const RUINED: Partial<Record<SketchedPart, number[]>> = { ruinedSite: [0, 1], ruins: [0, 1, 2, 3] };
/** The center of the mark on a part that is too small to turn red. */
const MARKS: Partial<Record<SketchedPart, [x: number, y: number]>> = {
  guest: [90, 34],
  path: [87, 82],
  cable: [78, 16],
  drive: [78, 103],
};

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

function Host({ place, part }: { place: number; part: SketchedPart }) {
  const x = HOSTS[place];
  if (RUINED[part]?.includes(place)) return <Ruin x={x} y={26} width={40} height={40} />;
  const isDead = DEAD[part]?.includes(place);
  const lacksArray = part === 'array' || part === 'ruinedArray';
  const isHit = part === 'switch' || lacksArray;
  const isCut = isDead || lacksArray;
  return (
    <>
      <path className={isCut ? 'cut' : undefined} d={`M${x + 11} 66v32`} />
      <path
        className={isCut || (part === 'path' && place === 1) ? 'cut' : undefined}
        d={`M${x + 29} 66v32`}
      />
      <rect className={isDead ? 'cause' : undefined} x={x} y="26" width="40" height="40" rx="5" />
      {part === 'locked' ? (
        <path className="cross" d={`M${x + 12} 45h16v11h-16zm4 0v-5a4 4 0 0 1 8 0v5`} />
      ) : isDead ? (
        <Cross x={x + 20} y={46} size={14} />
      ) : (
        MACHINES.map(([left, y]) => (
          <rect
            key={`${left} ${y}`}
            className={isHit ? 'hit' : 'solid'}
            x={x + left}
            y={y}
            width="10"
            height="10"
            rx="2"
          />
        ))
      )}
    </>
  );
}

function Storage({ part }: { part: SketchedPart }) {
  const bar = (x: number, width: number, isDead: boolean) => (
    <rect key={x} className={isDead ? 'cause' : 'solid'} x={x} y="98" width={width} height="14" rx="3" />
  );
  if (part === 'drive') return HOSTS.map((x) => bar(x, 40, false));
  if (part === 'site') return [bar(6, 92, true), bar(110, 92, false)];
  if (part === 'ruinedSite')
    return [<Ruin key="ruin" x={6} y={96} width={92} height={16} />, bar(110, 92, false)];
  if (part === 'ruinedArray' || part === 'ruins') return <Ruin x={6} y={96} width={196} height={16} />;
  return bar(6, 196, part === 'array' || part === 'all' || part === 'locked');
}

export function FaultSketch({ part }: { part: SketchedPart }) {
  const isSwitchDead = part === 'switch' || part === 'all';
  const [x, y] = MARKS[part] ?? [];
  return (
    <svg className="fault-sketch" viewBox="0 0 208 112" aria-hidden="true">
      <path className={isSwitchDead ? 'cut' : undefined} d="M26 26V10H182V26M78 10V26M130 10V26" />
      {HOSTS.map((left, place) => (
        <Host key={left} place={place} part={part} />
      ))}
      <rect className={isSwitchDead ? 'cause' : 'solid'} x="86" y="3" width="36" height="14" rx="7" />
      <Storage part={part} />
      {(part === 'switch' || part === 'array') && <Cross x={104} y={part === 'array' ? 105 : 10} size={6} />}
      {x !== undefined && y !== undefined && (
        <>
          {part === 'guest' ? (
            <rect className="disc" x={x - 13} y={y - 13} width="26" height="26" rx="5" />
          ) : (
            <circle className="disc" cx={x} cy={y} r="9" />
          )}
          <Cross x={x} y={y} size={part === 'guest' ? 9 : 6} />
        </>
      )}
    </svg>
  );
}
