/** Reduces a scene to the input of the layout, leaving out the state of its parts. */
import type { HostId } from '../../../simulation/domain/ids.ts';
import { sum, sumOf } from '../../../lib/format/numbers.ts';
import type { HostGroup, Structure, Zone } from '../../view-models/layout/structure.ts';
import type { SitePart } from '../../view-models/picture/sites.ts';
import { inAllFrames, type MapFrame, type MapScene } from './scene.ts';

export type StructureOptions = Pick<Structure, 'services'> & {
  disks: Structure['disks']['shown'];
  /** The picture is that of Risks: it shows one instant, and neither counts networks nor draws the copies of a pool. */
  isMarked?: boolean;
};

/** The length of a NetBIOS name. Longer names may end in an ellipsis. */
const WHOLE_LETTERS = 15;

export const widestOf = (names: readonly string[], { measure }: Pick<MapScene, 'measure'>): number =>
  Math.max(1, ...names.map((name) => measure(name.slice(0, WHOLE_LETTERS), true)));

const siteOf = (host: HostId, { parts }: MapFrame): SitePart | undefined =>
  parts.rooms.find(({ hosts }) => hosts.includes(host));

/** Returns the hosts of a frame by site. */
const piecesOf = (frame: MapFrame): HostId[][] => [
  ...Map.groupBy(frame.places.hosts, (host) => siteOf(host, frame)?.id).values(),
];

/** A line for each drawn part of a volume: four with four servers, fewer with fewer, none with more (see `volumeCopiesOf`). */
const copyLinesOf = (servers: number): number => (servers > 4 ? 0 : servers === 2 ? 1 : servers);

const groupsOf = (frame: MapFrame, { pinned }: MapScene, { isMarked }: StructureOptions): HostGroup[] => {
  const { places, parts } = frame;
  const pieces = piecesOf(frame);
  const pool = parts.arrays.find((array) => array.pool);
  const networks = parts.switches.filter(({ carriesWork }) => !carriesWork).length;
  const witness = parts.witness && (parts.witness.isShare ? parts.witness.name : 'Witness');
  const own = pieces.filter(([first]) => !frame.partners?.includes(first));
  return pieces.map((hosts, i) => {
    const isLast = hosts === own.at(-1);
    const hasDrives = parts.paths.some(({ host, isDrives }) => isDrives && hosts.includes(host));
    return {
      hosts,
      title: i === 0 && !isMarked ? places.name : null,
      networks: isLast && !isMarked ? networks : null,
      witness: isLast ? witness : null,
      isStretched: own.length > 1,
      pool:
        pool && hasDrives
          ? { id: pool.id, copies: isMarked ? 0 : copyLinesOf(pool.pool!), hasDrives: true }
          : null,
      spareLanes: 1 + parts.switches.filter(({ id }) => pinned.includes(id)).length,
    };
  });
};

const zonesOf = (scene: MapScene, options: StructureOptions): Zone[] => {
  const placed = scene.frames.flatMap((frame) =>
    groupsOf(frame, scene, options).map((group) => ({ group, site: siteOf(group.hosts[0], frame) })),
  );
  const zones = [...Map.groupBy(placed, ({ site }) => site?.id).values()];
  const arrays = inAllFrames(scene.frames, (parts) => parts.arrays.filter(({ pool }) => !pool));
  // An array in a site without hosts is drawn in the first zone.
  const zoneOf = (id: (typeof arrays)[number]['id']) =>
    zones.find(([{ site }]) => site?.arrays.includes(id)) ?? zones[0];
  return zones.map((all) => {
    const [{ site }] = all;
    return {
      site: site ? { id: site.id, name: site.name, ...(site.isRuin && { isDestroyed: true }) } : null,
      groups: all.map(({ group }) => group),
      arrays: arrays.flatMap(({ id }) => (zoneOf(id) === all ? id : [])),
      stores: (scene.stores ?? []).flatMap((it) =>
        it.outside === false && it.site === (site?.id ?? null) ? it.id : [],
      ),
    };
  });
};

const canFailOver = ({ places: { cluster, title } }: MapFrame): boolean => cluster !== null || title !== null;

/** Machines that can fail over count as evenly spread, because their actual places change. */
const machinesOf = (frame: MapFrame, { isMarked }: StructureOptions): Structure['machines'] => {
  const { hosts, counts } = frame.places;
  if (isMarked || !canFailOver(frame)) return { typical: Math.max(...counts), max: Math.max(...counts) + 1 };
  const pieces = piecesOf(frame);
  const lost = pieces.length > 1 ? Math.max(...pieces.map(({ length }) => length)) : 1;
  return {
    typical: Math.ceil(sum(counts) / hosts.length),
    max: Math.ceil(sum(counts) / Math.max(1, hosts.length - lost)) + 1,
  };
};

export const structureOf = (scene: MapScene, options: StructureOptions): Structure => {
  const { frames } = scene;
  const machines = frames.map((frame) => machinesOf(frame, options));
  // A crowded host outside of any cluster shows squares by itself, and does not cost the clusters their names.
  const deciding = frames.some(canFailOver) ? machines.filter((_, i) => canFailOver(frames[i])) : machines;
  const zones = zonesOf(scene, options);
  const placed = new Set(zones.flatMap(({ stores }) => stores));
  return {
    zones,
    outside: (scene.stores ?? []).flatMap(({ id }) => (placed.has(id) ? [] : id)),
    services: options.services,
    switches: inAllFrames(frames, ({ switches }) => switches.filter(({ carriesWork }) => carriesWork)).map(
      ({ id, name }) => ({ id, name }),
    ),
    machines: {
      typical: Math.max(1, ...machines.map(({ typical }) => typical)),
      max: Math.max(...deciding.map(({ max }) => max)),
    },
    widest: {
      host: widestOf(
        frames.flatMap(({ places }) => places.names.hosts),
        scene,
      ),
      machine: widestOf(
        frames.flatMap(({ places }) => places.names.vms),
        scene,
      ),
    },
    disks: { count: sumOf(frames, ({ places }) => places.disks.length), shown: options.disks },
  };
};
