/** Fills the gap between two sites with their link, and with the replication of arrays and virtual machines. */
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { bottomOf, centerOf, type Box, overlaps } from '../../../view-models/layout/geometry.ts';
import { insideGap, type PictureLayout, type ZoneLayout } from '../../../view-models/layout/layout.ts';
import { TARGET } from '../../../view-models/layout/structure.ts';
import type { PicturePart, PartState } from '../../../view-models/picture/part-state.ts';
import type { ReplicaFlow } from '../../../view-models/picture/replica-flows.ts';
import type { SiteLinkPart } from '../../../view-models/picture/sites.ts';
import { inAllFrames, type MapScene, type GroupProps } from '../scene.ts';
import { partLabelOf, placeLabels, type Label, type PlacedLabel, widthOf } from './labels.ts';
import { gapOfCopy } from './storage.ts';

/** A line across a gap, with its label. `heads` is the site that its arrow points to, if it has one. */
export type Crossing = { label: PlacedLabel; line: Box; heads: 'first' | 'second' | null };

export const linkAcross = (
  gap: number,
  { zones }: PictureLayout,
  { frames }: MapScene,
): SiteLinkPart | undefined => {
  const sites = [zones[gap], zones[gap + 1]].map(({ zone }) => zone.site?.id);
  return frames[0].parts.links.find(({ between }) => between.every((id) => sites.includes(id)));
};

export const hostsOfZone = ({ zone }: ZoneLayout): HostId[] => zone.groups.flatMap(({ hosts }) => hosts);

type Wanted = Label & Pick<Crossing, 'heads'>;

const replicationOf = (part: PicturePart, heads: Crossing['heads'], use?: 'note'): Wanted => ({
  ...partLabelOf(part, { texts: [`Replication: ${part.word}`, 'Replication'], use }),
  heads,
});

/** The height of a replication's label in an upright gap, where its state is a second line, and the space that each takes. */
const UPRIGHT = { label: 34, line: 14, pitch: 56 };

const WORST_FIRST: PartState[] = ['failed', 'atRisk', 'moving', 'halted', 'fine'];

/** A label has its state in up to two lines below its name. One that is too wide for the gap is only an icon. */
const crossingIn = (
  gap: Box,
  { part, use, heads, texts }: Wanted,
  top: number,
  scene: MapScene,
): Crossing => {
  const inside = insideGap(gap);
  const fits = (text: string) => scene.measure(text, part.state !== 'fine') <= gap.w;
  const name = texts.at(-1)!;
  const lines = fits(part.word) ? 1 : 2;
  const isWhole = fits(name) && part.word.split(' ').every(fits);
  const h = isWhole ? UPRIGHT.line * (1 + lines) + 6 : TARGET;
  const box = { ...inside, y: top + UPRIGHT.label - h, h };
  return {
    label: { ...box, part, use, text: isWhole ? name : '' },
    line: { ...gap, y: top + UPRIGHT.label + 2, h: 0 },
    heads,
  };
};

/**
 * The link is level with the quiet line, and the first replication with the arrays. Further ones begin at the top. A plain or
 * crowded picture has only the worst of them.
 */
const upright = (
  gap: Box,
  link: Wanted | undefined,
  copies: readonly Wanted[],
  { layout, scene }: Omit<GroupProps, 'group'>,
): Crossing[] => {
  const inside = insideGap(gap);
  if (!layout.extras.hasLine || scene.detail === 'plain' || inside.w < 2 * TARGET)
    return [...copies, ...(link ? [link] : [])]
      .sort((a, b) => WORST_FIRST.indexOf(a.part.state) - WORST_FIRST.indexOf(b.part.state))
      .slice(0, 1)
      .map((worst) => crossingIn(gap, worst, gap.y + gap.h / 2 - UPRIGHT.label, scene));
  const { y } = layout.zones[0].groups[0].line;
  const lane = { ...inside, y: y - TARGET / 2, h: TARGET };
  const tops = [
    bottomOf(gap) - UPRIGHT.label - 14,
    y + TARGET / 2,
    ...copies.map((_, i) => gap.y + UPRIGHT.line + i * UPRIGHT.pitch),
  ];
  const name =
    link && [link.texts.at(-1)!, 'Link'].find((text) => widthOf(text, link.part, scene) - 6 <= lane.w);
  const all: Crossing[] = link
    ? [
        {
          label: { ...lane, part: link.part, use: link.use, text: name ?? '' },
          line: { ...gap, y, h: 0 },
          heads: null,
        },
      ]
    : [];
  for (const copy of copies) {
    const taken = [...all.map(({ label }) => label), ...(layout.witness ? [layout.witness] : [])];
    const isFree = ({ label, line }: Crossing) =>
      line.y <= bottomOf(gap) && !taken.some((box) => overlaps(box, label));
    all.push(
      ...tops
        .map((top) => crossingIn(gap, copy, top, scene))
        .filter(isFree)
        .slice(0, 1),
    );
  }
  return all;
};

export const crossingsOf = (
  index: number,
  flows: readonly ReplicaFlow[],
  layout: PictureLayout,
  scene: MapScene,
): Crossing[] => {
  const gap = layout.gaps[index];
  const part = linkAcross(index, layout, scene);
  const link = part && { ...partLabelOf(part), heads: null };
  const copies = [
    ...inAllFrames(scene.frames, ({ arrays }) => arrays)
      .filter((array) => gapOfCopy(array, layout) === index)
      .map(({ id, copy }) =>
        replicationOf(copy!, layout.zones[index].zone.arrays.includes(id) ? 'second' : 'first'),
      ),
    ...flows.map((flow) => {
      const target = layout.zones[flow.isBack ? index : index + 1].zone.site?.name;
      // The arrow shows the direction, and the label says it.
      const named = {
        ...flow,
        word: layout.areStacked ? flow.word : flow.shortWord,
        label: `${flow.name}${flow.sends && target ? ` to ${target}` : ''}, ${flow.word}`,
      };
      return replicationOf(named, flow.sends ? (flow.isBack ? 'first' : 'second') : null, 'note');
    }),
  ];
  if (!layout.areStacked) return upright(gap, link, copies, { layout, scene });
  const all = [...(link ? [link] : []), ...copies];
  const lane = { ...gap, y: gap.y + (gap.h - TARGET) / 2, h: TARGET };
  return placeLabels(all, lane, [lane], scene).map((label) => ({
    label,
    line: { ...gap, x: centerOf(label), w: 0 },
    heads: all.find((one) => one.part === label.part)!.heads,
  }));
};
