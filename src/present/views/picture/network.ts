/**
 * The quiet line below the hosts, and what stands between rooms. All networks are drawn as one line, and named only if
 * one of them has a problem.
 */
import { siteOfShare } from '../../../simulation/domain/sites/share-site.ts';
import { centerOf, rightOf } from '../../../console/view-models/layout/geometry.ts';
import {
  failed,
  fine,
  picturePartOf,
  type PicturePart,
  type PartState,
} from '../../../console/view-models/picture/part-state.ts';
import type { SwitchPart } from '../../../console/view-models/picture/switches.ts';
import { LINE, wayDown } from './floor-plan.ts';
import { textWidth } from './geometry.ts';
import { stageLabelOf, levelLine, wireOf, type StageLabel, type StageMarks } from './marks.ts';
import { cellOf, isBare, type PlacedPanel } from './panel.ts';

const WORST_FIRST: PartState[] = ['failed', 'halted', 'atRisk', 'fine'];

/** The height of an icon with two lines of text below it. */
export const CAPTION = 11;

export const isForStorage = ({ purpose }: SwitchPart): boolean => purpose === 'storage';

const hasProblem = (one: SwitchPart): boolean => [one, ...one.cables].some(({ state }) => state !== 'fine');

/** Labels the switches that have a problem, and those that could replace them. */
export const switchLabels = (switches: readonly SwitchPart[], x: number): StageLabel[] =>
  switches.some(hasProblem)
    ? switches.filter(({ isForward }) => isForward).map((one) => stageLabelOf(one, x))
    : [];

/**
 * Picks the one cable that represents all of a host's cables. It is broken only if all heartbeat cables are, or if one
 * of the host's own is cut.
 */
const cableOf = (host: string, switches: readonly SwitchPart[]): PicturePart | undefined => {
  const cables = switches.flatMap((one) => one.cables.filter((cable) => cable.host === host));
  const isConnected = switches.some(
    (one) =>
      one.carriesHeartbeats && one.cables.some((cable) => cable.host === host && cable.state === 'fine'),
  );
  return cables
    .filter(({ state }) => state !== 'halted' || !isConnected)
    .toSorted((a, b) => WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state))
    .at(0);
};

const linkOf = ({ rooms, parts }: PlacedPanel, i: number): PicturePart => {
  const [left, right] = [rooms[i], rooms[i + 1]];
  const link = parts.links.find(({ between }) =>
    between.every((id) => id === left.site?.id || id === right.site?.id),
  );
  if (link && (link.state !== 'fine' || !left.side)) return link;
  const isBroken = left.side !== null && right.side !== null;
  const name = left.kind === 'room' ? 'Cable' : 'Link';
  return picturePartOf(`link-${i}`, 'cable', name, isBroken ? failed('broken') : fine('connected'));
};

/** The width that a caption leaves free for the street of the next room. */
const STREET = 2;

/** Stands a label upright in the gap between two rooms. If the gap is too narrow, it stays a label for a lane. */
export const inGap = (label: StageLabel, from: number, to: number, y: number): Omit<StageMarks, 'wires'> => {
  const w = to - from - STREET;
  const fits = (text: string) => text !== '' && text.split(' ').every((word) => textWidth(word) < w);
  const text = label.texts.find((one) => fits(one) && textWidth(one) < 1.7 * w);
  return text
    ? { chips: [{ ...label, text, isUpright: true, x: from, y, w, h: CAPTION }], labels: [] }
    : { chips: [], labels: [label] };
};

/** A file share or cloud witness belongs to no room, so it stands between the first two. */
export const shareMarks = ({ parts, plan, votes, cluster, state }: PlacedPanel): Partial<StageMarks> => {
  const { witness } = parts;
  if (!witness?.isShare) return {};
  const site = siteOfShare(parts.rooms, state.tables.clusters.get(cluster!)?.share?.name ?? '');
  const { texts, ...label } = stageLabelOf(witness, rightOf(plan.lanes[0]));
  const hasVote = votes ? witness.votes || parts.sides.some(({ hasWitness }) => hasWitness) : undefined;
  const [first, second = first] = plan.rooms;
  const whole = { ...label, hasVote, texts: site ? [`${texts[0]} (${site.name})`, ...texts] : texts };
  return inGap(whole, rightOf(first), second.x, first.y + 1);
};

const linkMarks = (panel: PlacedPanel, i: number): Partial<StageMarks> => {
  const { rooms, lanes } = panel.plan;
  const part = linkOf(panel, i);
  const y = lanes[i].y + LINE;
  const { chips, labels } = inGap(
    stageLabelOf(part, rightOf(lanes[i])),
    rightOf(rooms[i]),
    rooms[i + 1].x,
    y - CAPTION - 1,
  );
  const wire = wireOf(levelLine(rightOf(lanes[i]), lanes[i + 1].x, y), part);
  return {
    wires: lanes[i + 1].y === lanes[i].y ? [wire.form === 'cable' ? { ...wire, form: 'tie' } : wire] : [],
    chips,
    labels: part.state === 'fine' && !panel.view.isLive ? [] : labels,
  };
};

/** `onWorkLane` has the switches that the layout places below the services. */
export const networkOf = (panel: PlacedPanel, onWorkLane: readonly string[]): Partial<StageMarks>[] => {
  const { plan, rooms, view } = panel;
  const links = rooms.slice(1).map((_, i) => linkMarks(panel, i));
  if (isBare(view)) return links;
  const all = panel.parts.switches.filter((one) => !isForStorage(one));
  const switches = all.filter(({ id }) => !onWorkLane.includes(id));
  const wires = rooms.flatMap(({ hosts }, i) => {
    const lane = plan.lanes[i];
    const cables = hosts.map((id) => wireOf(wayDown(cellOf(panel, id)!, lane.y + LINE), cableOf(id, all)));
    const ends = cables.map(({ points }) => points.at(-1)!.x);
    const from = i > 0 ? lane.x : Math.min(...ends);
    const to = i < rooms.length - 1 ? rightOf(lane) : Math.max(...ends);
    return [...cables, wireOf(levelLine(from, to, lane.y + LINE))];
  });
  const x = centerOf(plan.lanes[0]);
  const named = switchLabels(switches, x);
  // In the open datacenter, the audience can point at a healthy switch to break it.
  const healthy = switches.filter(({ purpose }, i) => view.isLive && (i === 0 || purpose === 'guest'));
  return [
    ...links,
    { wires, labels: named.length > 0 ? named : healthy.slice(0, 2).map((one) => stageLabelOf(one, x)) },
  ];
};
