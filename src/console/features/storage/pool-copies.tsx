/** The servers of a pool with their drives, and the copies of a volume on them. */
import type { ArrayId, LunId } from '../../../simulation/domain/ids.ts';
import { workingDrives } from '../../../simulation/domain/pools/copies.ts';
import { LAYOUTS } from '../../../simulation/domain/pools/layouts.ts';
import type { Pool, PoolServer } from '../../../simulation/domain/pools/pool.ts';
import { serverHealth } from '../../../simulation/domain/pools/states.ts';
import { wiredTone } from '../../view-models/dashboard/needs.ts';
import { volumeCopiesOf, worstVolume, type VolumeCopy } from '../../view-models/picture/copies.ts';
import { formatQuantity } from '../../../lib/format/format.ts';
import { useNameOf } from '../../store/hooks.tsx';
import { useTables } from '../../store/use-tables.ts';
import { Icon } from '../../ui/controls/icons.tsx';
import { StatusShape } from '../../ui/controls/status-badge.tsx';
import { PictureCaption } from '../../components/dashboard/summary.tsx';
import '../../components/dashboard/wiring.css';
import './storage-summary.css';

const MAX_SERVERS = 4;
const MAX_BAYS = 12;

type ServerProps = { pool: Pool; server: PoolServer; copies: readonly (VolumeCopy | undefined)[] };

function Server({ pool, server, copies }: ServerProps) {
  const name = useNameOf()(server.host);
  const { drives, out, isPresent } = server;
  const { status, text } = serverHealth(pool, server);
  const working = isPresent ? workingDrives(server) : 0;
  const isOut = (drive: number) =>
    working === 0 || out.some((one) => one.drive === drive && one.why !== 'cacheFailed');
  return (
    <li className="storage-server" data-tone={status} title={`${name}: ${text}`}>
      <b>
        {status !== 'ok' && <StatusShape status={status} title={text} />}
        <span data-may-cut>{name}</span>
      </b>
      {copies.map((copy, i) => (
        <span key={i} className="storage-copy">
          {copy && (
            <span className="wired" data-tone={wiredTone(copy.tone)}>
              <b>{copy.part}</b> {copy.word}
            </span>
          )}
        </span>
      ))}
      {copies.length === 0 && status !== 'ok' && <span aria-hidden="true">{text}</span>}
      <span className="storage-bays" role="img" aria-label={`${working} of ${drives} drives work`}>
        {drives > MAX_BAYS
          ? `${working} of ${drives} drives`
          : Array.from({ length: drives }, (_, i) =>
              isOut(i + 1) ? <Icon key={i} name="close" size={10} /> : <i key={i} />,
            )}
      </span>
    </li>
  );
}

/** Without `volume`, shows the volume in the worst state. */
export function PoolCopies({ array, volume }: { array: ArrayId; volume?: LunId }) {
  const { arrays, luns } = useTables();
  const pool = arrays.get(array)?.pool;
  const lun = volume ? luns.get(volume) : worstVolume(luns.values(), array);
  if (!pool) return null;
  const parts = lun ? volumeCopiesOf(pool, lun) : [];
  const rankOf = (server: PoolServer) =>
    ['error', 'warning', 'ok'].indexOf(serverHealth(pool, server).status);
  const worst = pool.servers.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, MAX_SERVERS);
  const more = pool.servers.length - worst.length;
  const layout = lun?.inPool && LAYOUTS[lun.inPool.resiliency].label;
  return (
    <div className="summary-part">
      <PictureCaption
        title={parts.length > 0 ? 'Copies' : 'Servers'}
        note={[
          !volume && lun?.name,
          layout,
          pool.hasQuorum && `the pool can lose ${formatQuantity(pool.spare, 'server')}`,
        ]
          .filter(Boolean)
          .join(' · ')}
      >
        {more > 0 && `${more} more`}
      </PictureCaption>
      <ul className="storage-servers">
        {pool.servers
          .filter((server) => worst.includes(server))
          .map((server) => (
            <Server
              key={server.host}
              pool={pool}
              server={server}
              copies={parts.map((part) => part.get(server.host))}
            />
          ))}
      </ul>
    </div>
  );
}
