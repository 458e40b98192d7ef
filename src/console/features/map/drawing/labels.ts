/** Turns parts into labels, and places them in a lane. */
import type { Box, Span } from '../../../view-models/layout/geometry.ts';
import { pack } from '../../../view-models/layout/pack.ts';
import { TARGET } from '../../../view-models/layout/structure.ts';
import type { PicturePart } from '../../../view-models/picture/part-state.ts';
import { SITE_DESTROYED, SITE_LOST } from '../../../view-models/picture/sites.ts';
import type { MapScene } from '../scene.ts';
import type { Status } from '../../../ui/controls/status-badge.tsx';

export type Label = {
  part: PicturePart;
  /** The longest first. If none fits, the label is only an icon, unless it `keepsName`, and is then cut instead. */
  texts: string[];
  keepsName?: boolean;
  /** The preferred x of its center. */
  near?: number;
  /** `echo`: the keyboard reaches the part elsewhere. `note`: it cannot be selected. */
  use?: 'echo' | 'note' | undefined;
  /** Without it, the color is that of the part's state. */
  tone?: Status | undefined;
};

export type PlacedLabel = Box & Pick<Label, 'part' | 'use' | 'tone'> & { text: string };

/** The width that a label needs besides its text: an icon, and padding. */
const BESIDE_TEXT = 35;

export const partTextsOf = ({ kind, name, word, state, isNamed }: PicturePart): string[] => {
  if (state === 'fine') return [name];
  if (isNamed) return [word, name];
  if (kind === 'site' && word === SITE_LOST) return [`${name} has no power`, name];
  if (kind === 'site' && word === SITE_DESTROYED) return [`${name} is destroyed`, name];
  return [kind === 'switch' && state === 'failed' ? `${name} failed` : `${name}: ${word}`, name];
};

export const partLabelOf = (part: PicturePart, more: Partial<Label> = {}): Label => ({
  part,
  texts: partTextsOf(part),
  ...more,
});

export const widthOf = (text: string, { id, state }: PicturePart, scene: MapScene): number =>
  text === ''
    ? TARGET
    : scene.measure(text, state !== 'fine' || scene.detail !== undefined) +
      BESIDE_TEXT +
      (scene.markWidth?.(id) ?? 0);

/** `free` is the part of the lane that labels may use. Labels that find no place are left out. */
export const placeLabels = (
  labels: readonly Label[],
  lane: Box,
  free: readonly Span[],
  scene: MapScene,
): PlacedLabel[] => {
  const longest = Math.max(0, ...free.map(({ w }) => w));
  const forms = labels.map(({ texts, keepsName }) => (keepsName ? texts : [...texts, '']));
  const wanted = labels.map(({ part, keepsName, near = lane.x }, i) => {
    const widths = forms[i].map((text) => widthOf(text, part, scene));
    return { near, widths: keepsName ? widths.with(-1, Math.min(widths.at(-1)!, longest)) : widths };
  });
  return pack(wanted, free).flatMap((place, i) => {
    const { part, use, tone } = labels[i];
    return place ? { ...lane, x: place.x, w: place.w, part, use, tone, text: forms[i][place.form] } : [];
  });
};

/** Returns the label of a part that has a box of its own, such as a site. It is as wide as its text, or else cut. */
export const labelIn = (part: PicturePart, box: Box, scene: MapScene): PlacedLabel =>
  placeLabels(
    [
      partLabelOf(part, {
        keepsName: true,
        tone: part.kind === 'site' && part.state === 'halted' ? 'error' : undefined,
      }),
    ],
    box,
    [box],
    scene,
  )[0];
