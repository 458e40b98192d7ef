/**
 * Fills the spare lanes below a group's quiet line. The first has a label for each part that is broken or selected, and
 * one network with its cables. Each further lane has a pinned network.
 */
import { sumOf } from '../../../../lib/format/numbers.ts';
import { centerOf, rightOf, type Box, type Span, overlaps } from '../../../view-models/layout/geometry.ts';
import { hasPathLines, type GroupLayout } from '../../../view-models/layout/layout.ts';
import { withoutSpan } from '../../../view-models/layout/pack.ts';
import { TARGET } from '../../../view-models/layout/structure.ts';
import type { PicturePart } from '../../../view-models/picture/part-state.ts';
import type { SidePart } from '../../../view-models/picture/quorum-parts.ts';
import type { CablePart } from '../../../view-models/picture/switches.ts';
import { frameOf, isShown, type GroupProps, type MapScene } from '../scene.ts';
import { linkAcross } from './gaps.ts';
import { partLabelOf, placeLabels, widthOf, type Label, type PlacedLabel } from './labels.ts';

/** A network with its cables, or the storage paths of hosts that have no lines of their own. */
type Bundle = { label: Label; ends: CablePart[]; isWanted: boolean };

export type DrawnLane = {
  labels: PlacedLabel[];
  /** The line of a bundle, and the part whose state it shows. */
  line: (Span & { y: number; part: PicturePart }) | null;
  ends: (Box & { part: CablePart })[];
};

const bundlesOf = ({ group, layout, scene }: GroupProps): Bundle[] => {
  const { parts } = frameOf(group.group, scene);
  const isOwn = ({ host }: CablePart) => group.group.hosts.includes(host);
  const networks = parts.switches.map((part): Bundle => {
    const isOnWorkLane = layout.switches.some(({ id }) => id === part.id);
    const ends = part.cables.filter(isOwn);
    const hasTrouble = part.state === 'failed' ? !isOnWorkLane : ends.some((cable) => cable.isForward);
    const isPointed = [part, ...ends].some(({ id }) => id === scene.selected);
    const isFirst = ends[0] === part.cables[0];
    return {
      label: partLabelOf(part, { use: isOnWorkLane || !isFirst ? 'echo' : undefined }),
      ends,
      isWanted: hasTrouble || isPointed || (!isOnWorkLane && ends.some(({ id }) => scene.shown.includes(id))),
    };
  });
  const paths = hasPathLines(group)
    ? []
    : parts.paths.filter((part) => isOwn(part) && !part.isDrives && part.of > 0);
  const name = {
    id: 'paths',
    kind: 'paths',
    name: 'Storage paths',
    state: 'fine',
    word: '',
    isForward: false,
  } as const;
  const all = [
    ...networks,
    {
      label: partLabelOf(name, { use: 'note' }),
      ends: paths,
      isWanted: paths.some((part) => isShown(part, scene)),
    },
  ];
  return all.filter(({ ends }) => ends.length > 0);
};

/** Returns the bundle for the first lane: the selected one, or else a broken one. */
const leadingAmong = (bundles: readonly Bundle[], { selected }: MapScene): Bundle | undefined =>
  bundles.find(({ label, ends }) => [label.part, ...ends].some(({ id }) => id === selected)) ??
  bundles.find(({ isWanted }) => isWanted);

const sideTexts = ({ word, votes, total, need, hasWitness }: SidePart): string[] => [
  `${word}${hasWitness ? ' with the witness' : ''}, ${need} needed`,
  `${word}, ${need} needed`,
  word,
  `${votes} of ${total}`,
];

/** The sides of a split stand below their hosts, in the group of their first host. */
const sideLabels = ({ group, scene }: GroupProps): Label[] =>
  frameOf(group.group, scene).parts.sides.flatMap((side) => {
    const own = group.hosts.filter(({ id }) => side.hosts.includes(id));
    if (!own.some(({ id }) => id === side.hosts[0])) return [];
    return partLabelOf(side, { texts: sideTexts(side), near: sumOf(own, centerOf) / own.length });
  });

/** Returns the labels of what belongs to a whole frame, which only its first group draws. */
const frameLabels = ({ group, layout, scene }: GroupProps): Label[] => {
  const frame = frameOf(group.group, scene);
  const { parts, places } = frame;
  if (places.hosts[0] !== group.group.hosts[0]) return [];
  const near = rightOf(group.box);
  const { witness } = parts;
  // Sites and links belong to all frames.
  const far =
    frame === scene.frames[0]
      ? [
          ...parts.rooms.filter(({ id }) => layout.zones.every(({ zone }) => zone.site?.id !== id)),
          ...parts.links.filter((link) =>
            layout.gaps.every((_, i) => linkAcross(i, layout, scene)?.id !== link.id),
          ),
        ]
      : [];
  return [
    ...(frame === scene.frames[0] ? (scene.extras ?? []) : []).map((part) =>
      partLabelOf(part, { keepsName: true }),
    ),
    ...parts.servers
      .filter((server) => isShown(server, scene) && (!server.isExplained || !server.isForward))
      .map((server) => partLabelOf(server, { use: server.kind === 'cluster' ? 'echo' : undefined })),
    ...(witness && (witness.state === 'failed' || witness.state === 'atRisk')
      ? [partLabelOf(witness, { near, use: 'note' })]
      : []),
    ...parts.ties.map((tie) =>
      partLabelOf(tie, { texts: [`${tie.name}: ${tie.word}`, tie.name], use: 'note' }),
    ),
    ...far.filter((part) => isShown(part, scene)).map((part) => partLabelOf(part, { near })),
  ];
};

/** Each cable end stands beside the joint of its host or, where the joints are close together, in a row at the right. */
const endsOf = ({ ends }: Bundle, lane: Box, { line, group }: GroupLayout): DrawnLane['ends'] => {
  const pitch = Math.min(TARGET, (lane.w - TARGET - 4) / ends.length);
  const fixed = [line.title, line.networks, line.witness].flatMap((it) =>
    it && overlaps(it, lane) ? it : [],
  );
  // On the quiet line, each end takes the place of its host's joint.
  if (lane.y < line.y && (fixed.length > 0 || line.isSpread)) {
    const w = Math.min(TARGET - 8, (line.joints.at(1) ?? Infinity) - line.joints[0]);
    return ends.map((part) => ({ ...lane, part, w, x: line.joints[group.hosts.indexOf(part.host)] - w / 2 }));
  }
  const hasRoom = line.isSpread && line.joints.at(-1)! + 1.5 * TARGET <= rightOf(lane);
  return ends.map((part, i) =>
    hasRoom
      ? { ...lane, part, x: line.joints[group.hosts.indexOf(part.host)] + TARGET / 2, w: TARGET }
      : { ...lane, part, x: rightOf(lane) - (ends.length - i) * pitch, w: pitch },
  );
};

/** Returns the places where storage paths cross the lanes. No label may cover one that is broken, selected or marked. */
const pathLinesOf = ({ group, scene }: GroupProps) => {
  const { paths } = frameOf(group.group, scene).parts;
  return (hasPathLines(group) ? group.group.hosts : []).map((host, i) => ({
    x: group.line.joints[i] - TARGET / 2,
    w: TARGET,
    isNeeded: paths.some((part) => part.host === host && isShown(part, scene)),
  }));
};

/** Returns what labels must leave free on the quiet line: its own labels and joints, and what lies over the picture there. */
const takenOn = (lane: Box, { group: { line }, scene }: GroupProps): Span[] =>
  [
    ...(scene.taken ?? []),
    ...[line.title, line.networks, line.witness].flatMap((label) => label ?? []),
    ...(scene.detail === 'plain' ? [] : line.joints).map((x) => ({ x: x - 6, y: line.y, w: 12, h: 1 })),
  ].filter((box) => overlaps(box, lane));

const laneOf = (
  lane: Box,
  bundle: Bundle | undefined,
  others: readonly Label[],
  context: GroupProps,
): DrawnLane => {
  const { group, scene } = context;
  const ends = bundle ? endsOf(bundle, lane, group) : [];
  const wanted = bundle
    ? [{ ...bundle.label, near: (centerOf(ends[0]) + centerOf(ends.at(-1)!)) / 2 }, ...others]
    : others;
  const paths = lane.y < group.line.y ? [] : pathLinesOf(context);
  const open = [...ends, ...takenOn(lane, context), ...paths.filter(({ isNeeded }) => isNeeded)].reduce<
    Span[]
  >(withoutSpan, [lane]);
  // Labels also leave the other storage paths free, unless they would have to be shortened for that.
  const beside = placeLabels(wanted, lane, paths.reduce<Span[]>(withoutSpan, open), scene);
  const isWhole =
    beside.length === wanted.length &&
    beside.every(({ w, part }, i) => w >= widthOf(wanted[i].texts[0], part, scene));
  const labels = isWhole ? beside : placeLabels(wanted, lane, open, scene);
  const joined = [...ends, ...labels.filter(({ part }) => part === bundle?.label.part)].map(centerOf);
  const x = Math.min(...joined);
  return {
    labels,
    ends,
    line: bundle ? { x, w: Math.max(...joined) - x, y: lane.y + lane.h / 2, part: bundle.label.part } : null,
  };
};

/** `notes` are the labels that change with time: the votes, and memory on its way. */
export const spareLanesOf = (context: GroupProps, notes: readonly Label[]): DrawnLane[] => {
  const { group, layout, scene } = context;
  const bundles = bundlesOf(context);
  const pinned = bundles.filter(({ label }) => scene.pinned.some((id) => id === label.part.id));
  const loose = bundles.filter((bundle) => !pinned.includes(bundle));
  const leading = leadingAmong(loose, scene);
  const named = loose.filter(({ label: { part, use }, isWanted }) => {
    if (part.id === leading?.label.part.id || layout.switches.some(({ id }) => id === part.id)) return false;
    return use !== 'echo' && (isWanted || isShown(part, scene));
  });
  const labels = [
    ...(scene.notes?.filter(({ host }) => group.group.hosts.includes(host)) ?? sideLabels(context)),
    ...notes,
    ...named.map(({ label }) => label),
    ...frameLabels(context),
  ];
  const [first, more] = [group.spareLanes.at(0), group.spareLanes.slice(1)];
  return first
    ? [
        laneOf(first, leading, labels, context),
        ...pinned.map((bundle, i) => laneOf(more[i], bundle, [], context)),
      ]
    : [];
};
