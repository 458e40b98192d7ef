/** What a node of a cluster with Storage Spaces Direct holds: copies of a volume, and its drives. */
import type { ArrayId, HostId } from '../../../simulation/domain/ids.ts';
import type { PoolServer } from '../../../simulation/domain/pools/pool.ts';
import { volumeCopiesOf, worstVolume, type VolumeCopy } from '../../view-models/picture/copies.ts';
import { StateShape } from '../../components/picture/glyphs.tsx';
import { TONES } from '../../view-models/picture/part-state.ts';
import { Shape } from '../../components/picture/shape.tsx';
import type { PathsPart } from '../../view-models/picture/storage-parts.ts';
import { LAYOUTS } from '../../../simulation/domain/pools/layouts.ts';
import { useAll, useEntity } from '../../store/hooks.tsx';
import { cssPositionOf, type MeasureText } from '../../view-models/layout/geometry.ts';
import type { HostBox } from '../../view-models/layout/layout.ts';
import { classes, Thing } from './thing.tsx';
import './pool.css';

/** `hosts` are the servers in the same row, and `lines` is the number of lines that the layout has for copies. */
export type ServerPool = { id: ArrayId; hosts: readonly HostId[]; lines: number; drives: PathsPart | null };

type ServerProps = { host: HostBox; pool: ServerPool; measure: MeasureText };

export function InServer({ host, pool: { id, hosts, lines, drives }, measure }: ServerProps) {
  const pool = useEntity('arrays', id)?.pool;
  const volume = worstVolume(useAll('luns'), id);
  const server = pool?.servers.find((it) => it.host === host.id);
  if (!pool || !server) return null;
  const parts = volume ? volumeCopiesOf(pool, volume).slice(0, lines) : [];
  return (
    <div className="map-pool" style={cssPositionOf(host.pool!, host)}>
      {lines > 0 && volume && (
        <div title={`Each line joins the copies of one part of ${volume.name}.`}>
          {parts.length === 0 && (
            <p className="map-spread map-name" data-may-cut>
              {LAYOUTS[volume.inPool!.resiliency].label}
            </p>
          )}
          {parts.map((copies) => (
            <CopyLine key={[...copies.keys()].join()} copies={copies} host={host.id} hosts={hosts} />
          ))}
        </div>
      )}
      {drives && <Drives server={server} part={drives} width={host.body.w} measure={measure} />}
    </div>
  );
}

type CopyProps = { copies: ReadonlyMap<HostId, VolumeCopy>; host: HostId; hosts: readonly HostId[] };

/**
 * Draws one server's segment of the line that joins the copies of a part. Data flows from current copies to the one
 * being repaired.
 */
function CopyLine({ copies, host, hosts }: CopyProps) {
  const place = hosts.indexOf(host);
  const tonesIn = (some: readonly HostId[]) => some.flatMap((id) => copies.get(id)?.tone ?? []);
  const piece = (border: number) => {
    const [before, after] = [tonesIn(hosts.slice(0, border)), tonesIn(hosts.slice(border))];
    const feeds = (from: string[], to: string[]) => from.includes('warning') && to.includes('busy');
    if (before.length === 0 || after.length === 0) return undefined;
    return feeds(before, after) || feeds(after, before) ? 'map-join map-flow' : 'map-join';
  };
  const copy = copies.get(host);
  return (
    <div className={classes('map-copies', copy?.tone === 'busy' && 'map-fed')}>
      <i className={piece(place)} />
      {copy && (
        <span className={`map-copy map-${copy.tone}`}>
          <b>{copy.part}</b>{' '}
          <span className="map-name" data-may-cut>
            {copy.word}
          </span>{' '}
          {copy.tone !== 'ok' && copy.tone !== 'busy' && <Shape tone={copy.tone} />}
        </span>
      )}
      <i className={piece(place + 1)} />
    </div>
  );
}

/** More drives than this are only counted. */
const MAX_DRAWN = 8;
/** The minimum width of a drive bay, with its gap. */
const DRIVE_BAY = 9;

type DrivesProps = { server: PoolServer; part: PathsPart; width: number; measure: MeasureText };

function Drives({ server: { drives, out }, part, width, measure }: DrivesProps) {
  const { id, name, word, state } = part;
  const spare = (text: string) => width - measure(text) - (state === 'fine' ? 8 : 26);
  const text = [word, word.split(' ').at(-1)!].find((one) => spare(one) >= 0);
  const hasBays = drives <= MAX_DRAWN && spare(text ?? '') >= drives * DRIVE_BAY;
  const isOut = (drive: number) => out.some((one) => one.drive === drive && one.why !== 'cacheFailed');
  return (
    <Thing id={id} part={part} label={`${name}, ${word}`} className={`map-drives map-${TONES[state]}`}>
      {hasBays &&
        Array.from({ length: drives }, (_, i) => (
          <i key={i} className={isOut(i + 1) ? 'map-out' : undefined} />
        ))}
      <span className="map-name">{text}</span>
      <StateShape state={state} size={14} />
    </Thing>
  );
}
