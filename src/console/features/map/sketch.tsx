/** A datacenter as a small picture without text: sites, hosts, virtual machines, witness and storage, in the Map's layout. */
import { bottomOf, type Box } from '../../view-models/layout/geometry.ts';
import {
  arraysIn,
  groupsIn,
  hostBoxesIn,
  pictureLayoutOf,
  type GroupLayout,
} from '../../view-models/layout/layout.ts';
import { seatsOf } from '../../view-models/layout/seats.ts';
import { SMALL, type Measures } from '../../view-models/layout/structure.ts';
import type { SketchData } from './sketch-of.ts';
import './sketch.css';

const SIZE = { w: 520, h: 215 };
const MEASURES: Measures = {
  ...SMALL,
  between: 30,
  head: 8,
  spare: 0,
  minHost: 34,
  square: { min: 10, max: 28 },
  hasNames: false,
};

const rect = ({ x, y, w, h }: Box, kind: string, inset = 0) => (
  <rect key={`${kind} ${x} ${y}`} className={kind} x={x} y={y} width={w - inset} height={h - inset} rx={4} />
);

/** Returns the quiet line of a group with the joints of its hosts, which continue to the storage. */
const wiresOf = ({ box, hosts, line, storageY }: GroupLayout): string => {
  const middles = hosts.filter((host) => host.isInLastRow).map(({ x, w }) => x + w / 2);
  const drops = middles.map((x) => `M${x} ${bottomOf(box)}V${storageY ?? line.y}`);
  return `M${box.x} ${line.y}h${box.w}${drops.join('')}`;
};

export function Sketch({ structure, machines }: SketchData) {
  const layout = pictureLayoutOf(structure, SIZE, MEASURES);
  const groups = groupsIn(layout);
  const seats = hostBoxesIn(layout).flatMap(({ id, body }) => {
    const [own, replicas] = machines[id];
    const occupants = Array.from({ length: own + replicas }, (_, i) => ({
      hasNews: false,
      isAwaited: false,
      kind: i < own ? 'sketch-machine' : 'sketch-replica',
    }));
    return seatsOf(occupants, body, layout.seating);
  });
  const witnesses = [layout.witness, ...groups.map(({ line }) => line.witness)].filter((it) => it !== null);
  return (
    <svg className="sketch" viewBox={`0 0 ${layout.w} ${layout.h}`} aria-hidden="true">
      {layout.zones.map(({ zone, box }) => zone.site && rect(box, 'sketch-site'))}
      <path d={groups.map(wiresOf).join('')} />
      {hostBoxesIn(layout).map((host) => rect(host, 'sketch-host'))}
      {arraysIn(layout).map((array) => rect(array, 'sketch-storage'))}
      {seats.map((seat) => rect(seat, seat.occupant.kind, 3))}
      {witnesses.map(({ x, y, w, h }) => (
        <path key={x} className="sketch-witness" d={`M${x + w / 2} ${y + h / 2 - 10}l10 10-10 10-10-10z`} />
      ))}
    </svg>
  );
}
