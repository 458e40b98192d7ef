/** Fills the gap between two sites with their link, and with the replication of arrays and virtual machines. */
import type { HostId } from '../../../../simulation/domain/ids.ts';
import { bottomOf, centerOf, type Box } from '../../../view-models/layout/geometry.ts';
import { insideGap, type PictureLayout, type ZoneLayout } from '../../../view-models/layout/layout.ts';
import { TARGET } from '../../../view-models/layout/structure.ts';
import type { PicturePart } from '../../../view-models/picture/part-state.ts';
import type { ReplicaFlow } from '../../../view-models/picture/replica-flows.ts';
import type { SiteLinkPart } from '../../../view-models/picture/sites.ts';
import { inAllFrames, type MapScene } from '../scene.ts';
import { partLabelOf, placeLabels, type Label, type PlacedLabel } from './labels.ts';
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
const UPRIGHT = { label: 34, pitch: 48 };

/** The link is level with the quiet line, and the first replication with the arrays. Further ones begin at the top. */
const upright = (
  gap: Box,
  link: Wanted | undefined,
  copies: readonly Wanted[],
  layout: PictureLayout,
): Crossing[] => {
  const inside = insideGap(gap);
  const { y } = layout.zones[0].groups[0].line;
  const crossing = ({ part, use, heads, texts }: Wanted, box: Box, lineY: number): Crossing => ({
    label: { ...box, part, use, text: texts.at(-1)! },
    line: { ...gap, y: lineY, h: 0 },
    heads,
  });
  const tops = copies.map((_, i) =>
    i === 0 ? bottomOf(gap) - UPRIGHT.pitch : gap.y + (i - 1) * UPRIGHT.pitch,
  );
  const isFree = (top: number, i: number) =>
    i === 0 ? top >= y + TARGET / 2 - 0.5 : top + UPRIGHT.pitch <= (layout.witness?.y ?? y - TARGET / 2);
  return [
    ...(link ? [crossing(link, { ...inside, y: y - TARGET / 2, h: TARGET }, y)] : []),
    ...copies.flatMap((copy, i) => {
      const top = isFree(tops[i], i) ? tops[i] : i === 0 ? y + TARGET / 2 : null;
      return top === null
        ? []
        : crossing(copy, { ...inside, y: top, h: UPRIGHT.label }, top + UPRIGHT.label + 2);
    }),
  ];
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
  if (!layout.areStacked) return upright(gap, link, copies, layout);
  const all = [...(link ? [link] : []), ...copies];
  const lane = { ...gap, y: gap.y + (gap.h - TARGET) / 2, h: TARGET };
  return placeLabels(all, lane, [lane], scene).map((label) => ({
    label,
    line: { ...gap, x: centerOf(label), w: 0 },
    heads: all.find((one) => one.part === label.part)!.heads,
  }));
};
