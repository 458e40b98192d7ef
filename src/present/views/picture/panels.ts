/** Chooses what the stage's pictures show at one instant, before layout. Designs that are compared get a picture each. */
import type { HostId, ArrayId, VmId } from '../../../simulation/domain/ids.ts';
import { type MapScene, type MapFrame, inAllFrames } from '../../../console/features/map/scene.ts';
import { type NodeRow, nodeRowsOf } from '../../../console/features/map/node-rows.ts';
import type { UsedService } from '../../../simulation/domain/services/work.ts';
import { type StageNote, votingIn, voteNotesOf, MAX_SIDES } from './votes.ts';
import { type Journey, journeysOf, conversionOf } from './journeys.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import type { CurrentOutage } from '../../../console/view-models/outages/outage.ts';
import { downIn } from '../../../console/view-models/outages/down.ts';
import { hostLinksOf } from '../../../console/view-models/picture/links.ts';
import { type StageView, isPlain } from './view.ts';
import { type StageFrame, framing } from './framing.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { type Audience, namesOf, rowFor } from './audience.ts';
import type { SitePart } from '../../../console/view-models/picture/sites.ts';
import { picturePartsOf, type PictureParts } from '../../../console/view-models/picture/parts.ts';
import { withSchedule, lossNotesOf } from './copies.ts';
import { placesOf } from '../../../console/features/map/places.ts';
import { standsOn } from '../../../console/view-models/picture/moves.ts';
import { rowPlacesIn } from '../../../console/features/map/use-equipment.ts';
import { hasLostFiles } from '../../../console/store/selectors/storage/shown-stores.ts';

/** Hosts that have a name of their own, such as a room. */
export type NamedHosts = { label: string; hosts: HostId[] };

/** For the camera detail `writes`: the hosts on both sides of a split that would write to one disk. */
export type Writers = { hosts: [HostId, HostId]; array: ArrayId };

export type StagePanel = {
  heading: string;
  scene: Omit<MapScene, 'measure'>;
  rows: NodeRow[];
  services: readonly UsedService[];
  areas: NamedHosts[];
  notes: StageNote[];
  journeys: Journey[];
  writers: Writers | null;
  isVoting: boolean;
};

type Instant = { state: DatacenterState; outage: CurrentOutage | null };

/** Returns the hosts of the machines that are down, or else the hosts that have a problem. */
const troubledIn = (state: DatacenterState) => {
  const down = downIn(state).map(({ lastHost }) => lastHost);
  if (down.length > 0) return down;
  return [...state.tables.hosts.values()].flatMap((host) =>
    host.power.kind !== 'on' || hostLinksOf(host, state.tables).warnings.length > 0 ? host.id : [],
  );
};

/** Frames the last failure, unless all current problems are elsewhere. */
const framesOf = ({ state, outage }: Instant, { camera, selected }: StageView): StageFrame[] => {
  const framesAround = (...ids: string[]) => framing(state.tables, camera, [selected ?? '', ...ids]);
  const frames = framesAround(outage?.host ?? '', outage?.hit[0] ?? '');
  const shown = new Set(frames.flatMap(({ hosts }) => hosts));
  const troubled = shown.size === state.tables.hosts.size ? [] : troubledIn(state);
  return troubled.length === 0 || troubled.some((id) => shown.has(id)) ? frames : framesAround(troubled[0]);
};

const chosenIn = ({ tables }: DatacenterState, { camera }: StageView): Vm[] => {
  const names = camera.sides.flatMap(({ of }) => of);
  return [...tables.vms.values()].filter(
    ({ name, guestCluster }) =>
      names.includes(name) ||
      (guestCluster !== null && names.includes(tables.guestClusters.get(guestCluster)!.name)),
  );
};

/** The name of a cluster means nothing to an audience that is not technical. */
const areasOf = (frames: readonly StageFrame[], { state, view }: Audience): NamedHosts[] => {
  if (frames.length > 1)
    return isPlain(view) && view.camera.sides.length === 0
      ? []
      : frames.map(({ label, hosts }) => ({ label, hosts }));
  const [{ rooms, hosts }] = frames;
  return rooms
    .map(({ label, hosts: names }) => ({
      label,
      hosts: hosts.filter((id) => names.includes(state.tables.hosts.get(id)!.name)),
    }))
    .filter((room) => room.hosts.length > 0);
};

/** A healthy site that is one area carries its label, which saves the height of a frame. */
const withLabel = (site: SitePart, areas: readonly NamedHosts[], { tables }: DatacenterState): SitePart => {
  const label = areas.find(({ hosts }) => hosts.every((id) => tables.hosts.get(id)!.site === site.id))?.label;
  if (!label || site.state !== 'fine') return site;
  return { ...site, name: label.includes(site.name) ? label : `${site.name}: ${label}` };
};

const mapFrameOf = (frame: StageFrame, areas: readonly NamedHosts[], audience: Audience) => {
  const { state, view } = audience;
  const all = picturePartsOf(state, frame);
  const voting = votingIn(frame, all, audience);
  // A witness that has failed with its array is no further news.
  const hasStorage = all.arrays.every((it) => it.state !== 'failed');
  const hasWitness =
    voting !== null ||
    view.isLive ||
    (!isPlain(view) && !hasLostFiles(state) && hasStorage && all.witness?.isForward);
  const hasBrokenNetwork = all.switches.some((it) =>
    [it, ...it.cables].some((part) => part.state === 'failed'),
  );
  const parts: PictureParts = {
    ...all,
    witness: hasWitness ? all.witness : null,
    // A single server's disks count as part of the server.
    arrays: all.arrays.flatMap((it) =>
      isPlain(view) && frame.hosts.length === 1 && it.state === 'fine' ? [] : withSchedule(it, state.tables),
    ),
    switches: all.switches.map((it) => ({
      ...it,
      // Only in the open datacenter can the audience point at a healthy switch.
      carriesWork: it.carriesWork && view.isLive,
      isForward: it.isForward && hasBrokenNetwork,
    })),
    luns: all.luns.filter((it) => it.state !== 'fine'),
    servers: isPlain(view) ? [] : all.servers,
    rooms: view.isLive ? all.rooms : all.rooms.map((site) => withLabel(site, areas, state)),
    // The members of a guest cluster say their roles.
    ties: all.ties.filter(({ state: condition }) => condition === 'failed'),
  };
  const places = placesOf(state, { ...frame, title: null }, false);
  const losses = lossNotesOf(all, audience);
  const notes = [...(voting ? voteNotesOf(frame, all, voting, audience) : []), ...losses];
  return {
    places: view.camera.detail === 'writes' ? { ...places, disks: [] } : places,
    parts,
    notes,
    voting,
    losses,
  };
};

/** Illustrates what quorum prevents, and the simulation therefore never produces: a second copy of the first chosen machine. */
const writersIn = (
  { parts, places }: MapFrame,
  audience: Audience,
): (Writers & { warning: string }) | null => {
  const { state, view, chosen } = audience;
  const vm = chosen.at(0) ?? state.tables.vms.get(places.vms.flat()[0]?.id);
  if (view.camera.detail !== 'writes' || !vm) return null;
  const host = standsOn(vm, state.tables);
  const other = parts.sides.find(({ hosts }) => !hosts.includes(host))?.hosts.at(-1);
  const array = state.tables.luns.get(vm.luns[0])?.array;
  return other && array
    ? { hosts: [host, other], array, warning: `A second ${namesOf(vm, audience).name}` }
    : null;
};

const diskTitlesOf = (frames: readonly MapFrame[], audience: Audience): Record<string, string> => {
  const { luns, vms } = audience.state.tables;
  const titleOf = (ids: readonly VmId[]) =>
    ids.length === 1
      ? namesOf(vms.get(ids[0])!, audience).briefName
      : ids.length > 1
        ? `Disk for ${ids.length}`
        : '';
  return Object.fromEntries(
    frames.flatMap(({ places }) => places.disks).map(({ id }) => [id, titleOf(luns.get(id)!.vms)]),
  );
};

const panelOf = (
  own: readonly StageFrame[],
  services: readonly UsedService[],
  whole: Audience,
): StagePanel => {
  const audience = { ...whole, view: { ...whole.view, services } };
  const [{ state, view, chosen }, areas] = [audience, areasOf(own, audience)];
  const drawn = own.map((frame) => mapFrameOf(frame, areas, audience));
  const frames = drawn.map(({ places, parts }) => ({ places, parts }));
  const [hosts, writers] = [own.flatMap((frame) => frame.hosts), writersIn(frames[0], audience)];
  const rows = frames.flatMap(({ places, parts: { sides } }) =>
    nodeRowsOf(state, places).map((one) => {
      const row = rowFor(
        one,
        sides.length <= MAX_SIDES && sides.some((side) => side.hosts.includes(one.id)),
        audience,
      );
      return row.id === writers?.hosts[1]
        ? { ...row, links: { ...row.links, warnings: [writers.warning] } }
        : row;
    }),
  );
  const arrays = inAllFrames(frames, (parts) => parts.arrays);
  return {
    heading: own.length === 1 ? own[0].label : '',
    scene: {
      frames,
      selected: view.selected,
      shown: [],
      pinned: [],
      detail: isPlain(view) ? 'plain' : 'stage',
      chosen: chosen.map(({ id }) => id),
      diskTitles: diskTitlesOf(frames, audience),
    },
    rows,
    // An outside service has no hosts, and a drill hides those of all services.
    services: services.filter(
      (it) => it.hosts.length === 0 || state.isRedacted || it.hosts.some((id) => hosts.includes(id)),
    ),
    areas,
    notes: drawn.flatMap(({ notes }) => notes),
    // The work that a failover has lost says more than its way. An arrow across a split would look like a cable.
    journeys: drawn.some(
      ({ losses, voting, parts }) => losses.length > 0 || (voting && parts.sides.length > 1),
    )
      ? []
      : journeysOf(hosts, arrays.length === 1 && !arrays[0].pool, audience),
    writers,
    isVoting: drawn.some(({ voting }) => voting),
  };
};

/** Designs share one picture if only one has services, as when the other holds its replicas, and while a machine is converted. */
export const stagePanelsOf = (instant: Instant, view: StageView): StagePanel[] => {
  const [{ state }, frames] = [instant, framesOf(instant, view)];
  if (frames.length === 0) return [];
  const audience = { state, view, chosen: chosenIn(state, view) };
  const servicesOf = ({ hosts }: StageFrame) =>
    view.designs?.find((it) => it.hosts.includes(hosts[0]))?.services ?? [];
  const isConverting =
    frames.length > 1 && state.tables.vms.values().some((vm) => conversionOf(vm, audience));
  const byName = new Map(frames.flatMap(servicesOf).map((it) => [it.name, it]));
  const [first, ...others] =
    !isConverting && frames.every((frame) => servicesOf(frame).length > 0)
      ? frames.map((frame) => panelOf([frame], servicesOf(frame), audience))
      : [panelOf(frames, view.designs ? [...byName.values()] : (view.services ?? []), audience)];
  return [{ ...first, scene: { ...first.scene, stores: rowPlacesIn(state) } }, ...others];
};
