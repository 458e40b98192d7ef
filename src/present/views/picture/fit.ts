/** Lays a panel out with the Map's layout, at the measures of the stage. */
import {
  type Measures,
  FULL,
  type HostGroup,
  type Structure,
} from '../../../console/view-models/layout/structure.ts';
import type { NamedHosts, StagePanel } from './panels.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import type { StageView } from './view.ts';
import type { MeasureText } from '../../../console/view-models/layout/geometry.ts';
import { structureOf, widestOf } from '../../../console/features/map/structure.ts';
import { shortName } from '../../../console/view-models/picture/short-names.ts';
import type { PaneSize } from '../../../console/features/map/use-pane.ts';
import { pictureLayoutOf } from '../../../console/view-models/layout/layout.ts';

const STAGE: Measures = {
  ...FULL,
  margin: 12,
  street: 12,
  wall: 7,
  padding: 4,
  head: 26,
  minHost: 64,
  besideName: null,
  row: 20,
  tallRow: 34,
  square: { min: 20, max: 34 },
  spare: 36,
  isFixed: true,
};

/** A plain picture has no names, so its icons are large. */
const PLAIN: Measures = { ...STAGE, row: 24, square: { min: 28, max: 44 }, spare: 24, hasNames: false };

/** In a narrower picture, the gaps between sites and rooms have no room for words. */
const FOR_WIDE_GAPS = 640;
const GAPS = { wide: 92, narrow: 28 };

/** Splits a group by its rooms. The witness stands with the host `holder` that has its vote, or else in the last room. */
const inRooms = (group: HostGroup, areas: readonly NamedHosts[], holder: HostId | undefined): HostGroup[] => {
  const pieces = [...Map.groupBy(group.hosts, (id) => areas.find(({ hosts }) => hosts.includes(id))?.label)];
  return pieces.map(([room, hosts], i) => ({
    ...group,
    hosts,
    ...(room && { room }),
    ...(i < pieces.length - 1 && { networks: null }),
    ...(!hosts.includes(holder && group.hosts.includes(holder) ? holder : group.hosts.at(-1)!) && {
      witness: null,
    }),
  }));
};

/** Whether nothing is wrong with what the quiet line and the drives of a pool stand for. A dead host has no drives anyway. */
const isQuiet = ({ scene, rows, notes, isVoting }: StagePanel, what: 'line' | 'drives'): boolean =>
  scene.frames.every(({ parts }) => {
    const isUp = (host: HostId) => rows.find(({ id }) => id === host)?.look.state === 'fine';
    const paths = parts.paths.filter(
      ({ host, isDrives }) => isUp(host) && (what === 'drives') === (isDrives ?? false),
    );
    if (paths.some(({ state }) => state !== 'fine')) return false;
    return (
      what === 'drives' ||
      (!isVoting && notes.length === 0 && parts.switches.every(({ state }) => state !== 'failed'))
    );
  });

const stageStructureOf = (
  panel: StagePanel,
  { camera, isLive }: StageView,
  measure: MeasureText,
): Structure => {
  const [{ areas, services, rows, isVoting }, scene] = [panel, { ...panel.scene, measure }];
  const isAsked = camera.detail === 'disks' || camera.detail === 'writes';
  const all = structureOf(scene, {
    services: services.length || null,
    disks: isAsked || (isLive && 'ifRoom'),
  });
  const isPlain = scene.detail === 'plain';
  const groupOf = (group: HostGroup): HostGroup => ({
    ...group,
    title: null,
    networks: isLive && group.networks !== null ? 0 : null,
    pool: group.pool && {
      ...group.pool,
      copies: isPlain ? 0 : group.pool.copies,
      hasDrives: !isPlain || !isQuiet(panel, 'drives') || rows.some(({ look }) => look.isRuin),
    },
  });
  const holder = scene.frames[0].parts.sides.find(({ hasWitness }) => hasWitness)?.hosts.at(0);
  const zones = all.zones.map((zone) => ({
    ...zone,
    groups: zone.groups.flatMap((group) => inRooms(groupOf(group), zone.site ? [] : areas, holder)),
  }));
  // A story on a pool is about its copies, so these go before the names of machines.
  const showsCopies = !isLive && zones.some(({ groups }) => groups.some(({ pool }) => pool?.copies));
  const hosts = rows.map(({ name }) => name);
  return {
    ...all,
    zones,
    ...(showsCopies && { machines: { ...all.machines, max: 2 } }),
    disks: { ...all.disks, count: Math.max(1, all.disks.count) },
    widest: {
      host: widestOf(
        hosts.map((name) => shortName(name, hosts)),
        scene,
      ),
      // Every machine has a brief name, which fits into any host.
      machine: 0,
      service: widestOf(
        services.flatMap(({ name }) => name.split(' ')),
        scene,
      ),
    },
    mayLoseLine: !showsCopies && isQuiet(panel, 'line') && isQuiet(panel, 'drives'),
    lacksSpareLane: !isVoting || zones.flatMap(({ groups }) => groups).length === 1,
  };
};

/** The shares of its size at which a picture is tried. Text gets smaller only if nothing else is left to give way. */
const SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4];

export type Fitting = { structure: Structure; isPlain: boolean; hasRooms: boolean };

export const fittingOf = (panel: StagePanel, view: StageView, measure: MeasureText): Fitting => ({
  structure: stageStructureOf(panel, view, measure),
  isPlain: panel.scene.detail === 'plain',
  hasRooms: panel.scene.frames.length === 1 && panel.areas.length > 1,
});

/** A slide cannot scroll. On an upright screen, the picture may. */
export const fitted = ({ structure, isPlain, hasRooms }: Fitting, size: PaneSize, mayScroll: boolean) => {
  const tryAt = (scale: number) => {
    const [w, h] = [size.w / scale, size.h / scale];
    const between = w < FOR_WIDE_GAPS ? GAPS.narrow : GAPS.wide;
    const measures = {
      ...(isPlain ? PLAIN : STAGE),
      between,
      groupGap: hasRooms ? between : GAPS.narrow,

      isFixed: !mayScroll,
    };
    const layout = pictureLayoutOf(structure, { w, h }, measures);
    return { layout, zoom: size.zoom * scale, fits: mayScroll || layout.h <= h + 0.5 };
  };
  return (
    SCALES.values()
      .map(tryAt)
      .find(({ fits }) => fits) ?? tryAt(SCALES.at(-1)!)
  );
};
