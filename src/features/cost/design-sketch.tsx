/** A design as a small drawing: its hosts with their storage, site by site, or its many single servers. */
import type { DesignPrice } from '../../domain/money/plan.ts';

const [WIDTH, HEIGHT] = [140, 66];
const HOST = { step: 35, height: 36, most: 16 };
const SERVERS = { inRow: 10, most: 40 };
const SITE_GAP = 8;

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

function Servers({ count }: { count: number }) {
  return upTo(Math.min(count, SERVERS.most)).map((i) => (
    <rect
      key={i}
      x={1 + 14 * (i % SERVERS.inRow)}
      y={2 + 16 * Math.floor(i / SERVERS.inRow)}
      width="10"
      height="12"
      rx="2"
    />
  ));
}

type SiteProps = { x: number; hosts: number; step: number; storage: DesignPrice['shape']['storage'] };

function Site({ x, hosts, step, storage }: SiteProps) {
  const width = 0.8 * step;
  const middles = upTo(hosts).map((i) => x + i * step + width / 2);
  const dash = (middle: number, y: number) => `M${middle - width / 4} ${y}h${width / 2}`;
  const below = storage === 'local' ? '' : middles.map((middle) => `M${middle} 38v10`).join('');
  return (
    <>
      <path d={below + (storage === 'pool' ? `M${middles[0] - 1} 48H${middles.at(-1)! + 1}` : '')} />
      {middles.map((middle) => (
        <g key={middle}>
          <rect x={middle - width / 2} y="2" width={width} height={HOST.height} rx={width / 7} />
          <path d={dash(middle, 11) + dash(middle, 17)} />
          {storage !== 'array' && <rect x={middle - width / 4} y="26" width={width / 2} height="6" rx="1" />}
        </g>
      ))}
      {storage === 'array' && <rect x={x} y="48" width={(hosts - 1) * step + width} height="16" rx="4" />}
    </>
  );
}

function Hosts({ hosts, shape: { storage, sites, replicaHosts = 0 } }: Pick<DesignPrice, 'hosts' | 'shape'>) {
  const [count, groups] = [Math.min(hosts, HOST.most), Math.min(sites, HOST.most)];
  const step = Math.min(HOST.step, (WIDTH - SITE_GAP * (groups - 1)) / count);
  // The hosts for replicas stand in the last site, and the others are spread over the rest.
  const apart = groups > 1 ? Math.ceil((replicaHosts * count) / hosts) : 0;
  const shared = apart > 0 ? groups - 1 : groups;
  const before = (site: number) => (site > shared ? count : Math.round((site * (count - apart)) / shared));
  return upTo(groups).map((site) => (
    <Site
      key={site}
      x={1 + before(site) * step + site * SITE_GAP}
      hosts={before(site + 1) - before(site)}
      step={step}
      storage={site < shared ? storage : 'array'}
    />
  ));
}

export function DesignSketch({ design, workloads }: { design: DesignPrice; workloads: number }) {
  return (
    <svg
      className="cost-sketch"
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
      preserveAspectRatio="xMinYMin"
      aria-hidden="true"
    >
      {design.hosts === 0 ? (
        <Servers count={workloads} />
      ) : (
        <Hosts hosts={design.hosts} shape={design.shape} />
      )}
    </svg>
  );
}
