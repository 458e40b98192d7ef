/** A small drawing of a design: its hosts and their storage, site by site. Hosts that only hold copies are dashed. */
import type { DesignFamily, DesignShape } from '../../../simulation/domain/business-figures/designs.ts';
import './design-sketch.css';

export type SketchedDesign = { hosts: number; shape: DesignShape; family?: DesignFamily };

const [WIDTH, HEIGHT] = [138, 48];
const STEP = 36;
/** The space between two groups, for the arrow. */
const GAP = 24;
const MAX_HOSTS = 12;
const MAX_SITES = 3;

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

type Group = { hosts: number; storage: DesignShape['storage']; isCopy: boolean };

const groupsOf = ({
  hosts,
  family,
  shape: { storage, sites, replicaHosts = 0 },
}: SketchedDesign): Group[] => {
  const copies = replicaHosts || (family === 'standby' ? Math.floor(hosts / 2) : 0);
  const working = Math.min(MAX_SITES, Math.max(1, copies > 0 ? sites - 1 : sites));
  const drawn = (count: number) => Math.ceil(count * Math.min(1, MAX_HOSTS / hosts));
  const before = (site: number) => Math.round((site * (hosts - copies)) / working);
  return [
    ...upTo(working).map((site) => ({
      hosts: drawn(before(site + 1) - before(site)),
      storage,
      isCopy: false,
    })),
    { hosts: drawn(copies), storage: 'local' as const, isCopy: true },
  ].filter((group) => group.hosts > 0);
};

function Hosts({ x, step, hosts, storage, isCopy }: Group & { x: number; step: number }) {
  const width = 0.78 * step;
  const hasArray = storage === 'array';
  return (
    <>
      {upTo(hosts).map((i) => {
        const left = x + i * step;
        const slot = (y: number) => `M${left + width / 4} ${y}h${width / 2}`;
        const cable = (y: number) => (storage === 'pool' && i > 0 ? `M${left} ${y}h${width - step}` : '');
        return (
          <g key={i}>
            <rect
              data-copy={isCopy || undefined}
              x={left}
              y="5"
              width={width}
              height={hasArray ? 22 : 38}
              rx={width / 7}
            />
            <path
              d={slot(13) + slot(19) + (hasArray ? `M${left + width / 2} 27v6` : cable(21) + cable(27))}
            />
            {!hasArray && !isCopy && (
              <rect data-storage x={left + width / 4} y="30" width={width / 2} height="6" rx="1" />
            )}
          </g>
        );
      })}
      {hasArray && <rect data-storage x={x} y="33" width={(hosts - 1) * step + width} height="10" rx="2" />}
    </>
  );
}

export function DesignSketch({ design }: { design: SketchedDesign }) {
  const groups = groupsOf(design);
  const hostsBefore = (place: number) => groups.slice(0, place).reduce((sum, { hosts }) => sum + hosts, 0);
  const step = Math.min(STEP, (WIDTH - 4 - GAP * (groups.length - 1)) / hostsBefore(groups.length));
  return (
    <svg
      className="design-sketch"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="xMinYMid"
      aria-hidden="true"
    >
      {groups.map((group, place) => {
        const x = 1 + hostsBefore(place) * step + place * GAP;
        return (
          <g key={place}>
            {place > 0 && <path d={`M${x - GAP} 24h15m-5-4 5 4-5 4`} />}
            {place > 0 && design.shape.sites > 1 && (
              <rect data-site x={x - 4} y="0.5" width={(group.hosts - 0.22) * step + 8} height="47" rx="6" />
            )}
            <Hosts {...group} x={x} step={step} />
          </g>
        );
      })}
    </svg>
  );
}
