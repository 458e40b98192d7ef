/**
 * Computes the picture as data. It depends only on the datacenter at one instant, the camera and the size, never on
 * earlier frames.
 */
import { downIn } from '../../../console/view-models/outages/down.ts';
import type { CurrentOutage } from '../../../console/view-models/outages/outage.ts';
import { hostLinksOf } from '../../../console/view-models/picture/links.ts';
import type { DatacenterState } from '../../../console/store/datacenter-store.ts';
import type { ClusterVoters } from '../../../console/store/selectors/clusters/voters.ts';
import { conversionIn } from './conversions.ts';
import { withCopies } from './copies.ts';
import { floorPlan, isUpright } from './floor-plan.ts';
import { framing } from './framing.ts';
import { stageGroupsOf } from './groups.ts';
import type { Size } from '../../../console/view-models/layout/geometry.ts';
import type { FlowMarks } from '../../../console/view-models/flow/marks.ts';
import { awaitedIn } from '../../../console/view-models/flow/places.ts';
import type { PictureLayout } from '../../../console/view-models/layout/layout.ts';
import { firstThatFits, fromPixels, BAY_WIDTH, PIXEL, SHAPE } from './geometry.ts';
import { backupMarks, journeysOf } from './journeys.ts';
import { chipsAlong, stageLabelOf, type Chip, type StageMarks, type Wire } from './marks.ts';
import { networkOf, shareMarks } from './network.ts';
import { isBare, type PlacedPanel, type StagePanel, type StageView } from './panel.ts';
import { replicaMarksIn, type ReplicaMarks } from './replicas.ts';
import { stageServersOf, type StageServer } from './servers.ts';
import { pathWiresOf, arrayBoxesOf, storageLabelsOf, type ArrayBox } from './storage.ts';
import { stageStoresOf, type StageStore } from './stores.ts';
import { tieMarks } from './ties.ts';
import { withTwoWriters } from './two-writers.ts';
import { voteLabels } from './votes.ts';
import { workMarksOf, workOf, type StageWork } from './work.ts';

export type DrawnPanel = PlacedPanel & {
  servers: StageServer[];
  shelves: ArrayBox[];
  wires: Wire[];
  ties: Wire[];
  chips: Chip[];
};

/** The layouts of `rows`, and `marks`, are in pixels, and all else in the stage's units. */
export type Drawing = {
  panels: DrawnPanel[];
  stores: StageStore[];
  size: Size;
  rows: StageWork[];
  marks: FlowMarks;
};

/** The datacenter at one instant, and what the store derives from it. */
type Instant = { state: DatacenterState; outage: CurrentOutage | null; voters: readonly ClusterVoters[] };

/** The size of the picture on a 16:9 screen. */
export const WIDE: Size = { w: 167, h: 68 };

/** Returns the switches on the work lane. One that two panels share is drawn by the first. */
const switchChips = (
  switches: PictureLayout['switches'],
  panel: PlacedPanel,
  panels: readonly PlacedPanel[],
): Chip[] =>
  switches.flatMap(({ id, ...box }) => {
    const partIn = ({ parts }: PlacedPanel) => parts.switches.find((one) => one.id === id);
    if (panels.find(partIn) !== panel) return [];
    const [{ texts, ...label }, rect] = [stageLabelOf(partIn(panel)!, 0), fromPixels(box)];
    return { ...label, ...rect, text: firstThatFits(texts, rect.w - BAY_WIDTH - SHAPE - 1), hasBay: true };
  });

/** What all panels share, or what lies between them. */
type Shared = {
  switches: PictureLayout['switches'];
  panels: PlacedPanel[];
  voters: Instant['voters'];
  conversion: ReturnType<typeof conversionIn>;
  replicas: ReplicaMarks[];
};

const draw = (panel: PlacedPanel, { switches, panels, voters, conversion, replicas }: Shared): DrawnPanel => {
  const servers = stageServersOf(panel, voters.find(({ id }) => id === panel.cluster)?.voters ?? []);
  const copies = withCopies(arrayBoxesOf(panel), panel);
  const { shelves, ...writers } = withTwoWriters(panel, copies.shelves);
  const journeys = journeysOf(panel, shelves);
  const ties = panel.parts.ties.map((tie) => tieMarks(tie, servers, panel));
  const arriving = conversion?.target === panel ? [conversion] : [];
  const onWorkLane = switches.map(({ id }) => id);
  // If the quiet line is full, the last labels are dropped.
  const marks: Partial<StageMarks>[] = [
    { labels: voteLabels(panel, servers) },
    shareMarks(panel),
    copies,
    ...replicas.filter((one) => one.panel === panel),
    ...ties.map(({ chips, labels }) => ({ chips, labels })),
    ...networkOf(panel, onWorkLane),
    { labels: isBare(panel.view) ? [] : storageLabelsOf(panel) },
    writers,
    backupMarks(panel),
  ];
  const own = [...journeys.labels, ...arriving.map(({ label }) => label)];
  const onLine = chipsAlong(
    panel.plan.lanes,
    [...journeys.wires, ...(writers.wires ?? [])],
    own,
    marks.flatMap(({ labels = [] }) => labels),
  );
  const paths = { wires: isBare(panel.view) ? [] : pathWiresOf(panel, onLine) };
  return {
    ...panel,
    servers,
    shelves,
    wires: [paths, ...marks, journeys].flatMap(({ wires = [] }) => wires),
    ties: [...ties.flatMap(({ wires = [] }) => wires), ...arriving.map(({ wire }) => wire)],
    chips: [...switchChips(switches, panel, panels), ...onLine, ...marks.flatMap(({ chips = [] }) => chips)],
  };
};

/** Returns the hosts of the machines that are down, or else the hosts that have a problem. */
const troubledIn = (state: DatacenterState) => {
  const down = downIn(state).map(({ lastHost }) => lastHost);
  if (down.length > 0) return down;
  return [...state.tables.hosts.values()].flatMap((host) =>
    host.power.kind !== 'on' || hostLinksOf(host, state.tables).warnings.length > 0 ? host.id : [],
  );
};

/** Frames the last failure, unless all current problems are elsewhere. */
const framesOf = ({ state, outage }: Instant, { camera, selected }: StageView, maxHosts?: number) => {
  const framesAround = (...ids: string[]) =>
    framing(state.tables, camera, [selected ?? '', ...ids], maxHosts);
  const frames = framesAround(outage?.host ?? '', outage?.hit[0] ?? '');
  const shown = new Set(frames.flatMap(({ hosts }) => hosts));
  const troubled = shown.size === state.tables.hosts.size ? [] : troubledIn(state);
  return troubled.length === 0 || troubled.some((id) => shown.has(id)) ? frames : framesAround(troubled[0]);
};

type FittedPlan = ReturnType<typeof floorPlan> & { groups: StagePanel[][] };

/** A slide cannot scroll, so a story whose cluster is too tall for a wide screen shows one row of its hosts. */
const fittedPlan = (instant: Instant, whole: StageView, room: Size, maxHosts?: number): FittedPlan => {
  const groups = stageGroupsOf(framesOf(instant, whole, maxHosts), instant.state, whole);
  const { layouts, plans } = floorPlan(groups, room);
  const isTooTall = !isUpright(room) && layouts[0].h * PIXEL > room.h + PIXEL;
  const [{ rows, cells }] = plans;
  return isTooTall && !whole.isLive && plans.length === 1 && rows > 1
    ? fittedPlan(instant, whole, room, Math.ceil(cells.length / rows))
    : { groups, layouts, plans };
};

export const drawingOf = (instant: Instant, whole: StageView, room: Size): Drawing => {
  const { groups, layouts, plans } = fittedPlan(instant, whole, room);
  const rows = groups.map(([first], i) => workOf(first, layouts[i]));
  const awaited = rows.flatMap(({ flow, layout }) => awaitedIn(flow, layout));
  const placed = groups.flat().map((panel, i) => ({ ...panel, plan: plans[i], awaited }));
  const shared = {
    switches: layouts.flatMap(({ switches }) => switches),
    panels: placed,
    voters: instant.voters,
    conversion: conversionIn(placed),
    replicas: replicaMarksIn(placed),
  };
  const panels = placed.map((panel) => draw(panel, shared));
  const size = { w: room.w, h: Math.max(...layouts.map(({ h }) => h)) * PIXEL };
  return {
    panels,
    stores: stageStoresOf(layouts, instant.state),
    size,
    rows,
    marks: workMarksOf(rows, panels),
  };
};
