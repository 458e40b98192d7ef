/** Chooses the parts that the marks are about, and adds those that a fix would add. */
import type { HostId, NetworkId } from '../../../../simulation/domain/ids.ts';
import {
  fine,
  partId,
  picturePartOf,
  type PicturePart,
} from '../../../../console/view-models/picture/part-state.ts';
import type { SwitchPart } from '../../../../console/view-models/picture/switches.ts';
import { additionsOf, type Addition } from './additions.ts';
import { type RiskMark, type RiskMarks } from './marks.ts';
import type { NodeRow } from '../../../../console/features/map/node-rows.ts';
import { partsIn, type MapScene } from '../../../../console/features/map/scene.ts';
import type { MarkedCluster } from './subject.ts';
import { isAbout } from '../../model/parts.ts';

export type MarksOn = (id: string) => Partial<Record<'weak' | 'unknown' | 'failing', RiskMark>>;
/** `fixed` holds the ids of the parts that a fix adds or changes. */
export type MarkedScene = {
  scene: Omit<MapScene, 'measure'>;
  rows: NodeRow[];
  on: MarksOn;
  fixed: ReadonlySet<string>;
};

/** The id number for parts that a fix adds. No real record has it. */
const NEW = -1;
const NEW_HOST: HostId = `host:${NEW}`;

const added = (
  id: string,
  kind: PicturePart['kind'],
  { label }: Addition,
): PicturePart & { isAdded: true } => ({
  ...picturePartOf(id, kind, `+ ${label}`, fine('added by the fix')),
  isAdded: true,
});

/** Builds the switch that a fix adds, with a cable to each host of the switch that it duplicates. */
const newSwitch = (addition: Addition, i: number, { parts, rows, named }: MarkedCluster): SwitchPart => {
  const id: NetworkId = `network:${NEW - i}`;
  const first = parts.switches.find(({ name }) => name === addition.name);
  const hosts =
    first?.cables.map(({ host }) => host) ?? rows.flatMap((row) => (named.has(row.id) ? row.id : []));
  return {
    ...parts.switches[0],
    ...added(id, 'switch', addition),
    id,
    carriesWork: first?.carriesWork ?? false,
    cables: hosts.map((host) => ({ ...added(partId(host, id), 'cable', addition), host })),
  };
};

const newHost = ({ label }: Addition, like: NodeRow): NodeRow => ({
  ...like,
  id: NEW_HOST,
  name: `+ ${label}`,
  label: `${label}, added by the fix`,
  look: { state: 'fine', tone: 'ok', text: '' },
  links: { warnings: [] },
  replicas: [],
  tiles: [],
});

/** Returns the ids of the existing parts that an addition changes. */
const changedBy = (
  { at, name, hosts }: Addition,
  { rows, parts, named, guestNetworks }: MarkedCluster,
): string[] => {
  const gets = (id: string) => named.has(id) && (hosts?.includes(named.get(id)!.name) ?? true);
  const ids = {
    inHosts: rows,
    path: parts.paths.filter(({ of }) => hosts ?? of === 1),
    adapter: parts.switches.flatMap(({ id, cables }) => (guestNetworks.includes(id) ? cables : [])),
  };
  if (at === 'vm')
    return rows.flatMap(({ tiles }) =>
      tiles.flatMap((it) => ('name' in it && it.name === name ? it.id : [])),
    );
  return at in ids ? ids[at as keyof typeof ids].map(({ id }) => id).filter(gets) : [];
};

/** These additions have no part to draw, so they appear as labels in the spare lane. */
const NAMED: ReadonlySet<Addition['at']> = new Set(['head', 'inHosts', 'adapter', 'path']);

export const markedScene = (
  subject: MarkedCluster,
  cluster: string | null,
  marks: RiskMarks,
): MarkedScene => {
  const { parts, places, rows, named } = subject;
  const on: MarksOn = (id) => {
    const part = named.get(id);
    const find = (all: readonly RiskMark[] = []) =>
      part && all.find((mark) => (mark.cluster ?? cluster) === cluster && isAbout(mark, part));
    return { weak: find(marks.weak), unknown: find(marks.unknown), failing: find(marks.failing) };
  };
  const isMarked = ({ id }: PicturePart) => Boolean(on(id).weak ?? on(id).failing);
  // A part that an import only assumed is drawn only while it has another mark or a note.
  const isKnown = ({ id }: PicturePart) => !on(id).unknown;
  const additions = additionsOf(marks, {
    cluster,
    hosts: rows.flatMap(({ id, name }) => (named.has(id) ? name : [])),
    networks: parts.switches.map(({ name }) => name),
    arrays: parts.arrays.map(({ name }) => name),
    vms: rows.flatMap(({ id, tiles }) =>
      (named.has(id) ? tiles : []).flatMap((it) => ('name' in it ? it.name : [])),
    ),
  });
  const at = (place: Addition['at']) => additions.filter((it) => it.at === place);

  // A switch of the virtual machines is left out if an import only assumes it.
  const switches = [
    ...parts.switches.map((it) => ({ ...it, carriesWork: it.carriesWork && (isKnown(it) || isMarked(it)) })),
    ...at('switch').map((it, i) => newSwitch(it, i, subject)),
  ];
  const arrays = parts.arrays.map((array) => ({
    ...array,
    controllers: [
      ...array.controllers.filter((it) => isKnown(array) || isMarked(it)),
      ...at('controller').flatMap((it) =>
        it.name === array.name ? added(`fix.${array.id}`, 'controller', it) : [],
      ),
    ],
  }));
  const [host] = at('host');
  const home =
    host && parts.rooms.find(({ name, hosts }) => hosts.length > 0 && name === (host.name ?? name));
  const labels = new Map(additions.flatMap((it) => (NAMED.has(it.at) ? [[it.label, it] as const] : [])));
  const extras = Array.from(labels.values(), (it) => added(`fix.${it.label}`, 'cluster', it));
  const controllers = arrays.flatMap((it) => it.controllers);
  const fixed = new Set([
    NEW_HOST,
    ...[...extras, ...switches.flatMap((it) => [it, ...it.cables]), ...controllers].flatMap((it) =>
      'isAdded' in it ? it.id : [],
    ),
    ...additions.flatMap((it) => changedBy(it, subject)),
  ]);
  const isWanted = (part: PicturePart) => isMarked(part) || fixed.has(part.id);
  const frame = {
    partners: subject.partners,
    places: home ? { ...places, hosts: [...places.hosts, NEW_HOST] } : places,
    parts: {
      ...parts,
      switches,
      arrays,
      witness: parts.witness && (isKnown(parts.witness) || isMarked(parts.witness)) ? parts.witness : null,
      rooms: parts.rooms.map((it) => (it === home ? { ...it, hosts: [...it.hosts, NEW_HOST] } : it)),
    },
  };
  return {
    scene: {
      frames: [frame],
      selected: null,
      extras,
      shown: [...controllers, ...partsIn(frame).filter((it) => isWanted(it) || on(it.id).unknown?.note)].map(
        ({ id }) => id,
      ),
      pinned: switches.flatMap(({ id, cables, carriesWork }) =>
        cables.some(isWanted) && !(carriesWork && fixed.has(id)) ? id : [],
      ),
    },
    rows: home ? [...rows, newHost(host, rows[0])] : rows,
    on,
    fixed,
  };
};
