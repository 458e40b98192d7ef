/** Places labels in a lane of fixed size. Labels get shorter when there are many, so that the lane never has to grow. */
import { clamp } from '../../../lib/format/numbers.ts';
import { centerOf, rightOf, type Span } from './geometry.ts';

/** `widths` are those of the label's forms, the longest first. `near` is the preferred x of its center. */
export type LaneLabel = { widths: readonly number[]; near: number };
/** `form` is the index of the chosen width. */
export type PackedLabel = Span & { form: number };

const GAP = 4;

/** Removes a span, with a gap on each side, from the free spans of a lane. */
export const withoutSpan = (free: readonly Span[], taken: Span): Span[] =>
  free
    .flatMap((span) => {
      const [end, start] = [Math.min(rightOf(span), taken.x - GAP), Math.max(span.x, rightOf(taken) + GAP)];
      return [
        { x: span.x, w: end - span.x },
        { x: start, w: rightOf(span) - start },
      ];
    })
    .filter(({ w }) => w > 0);

/** Returns the free place of this width that is closest to `near`, or undefined if there is none. */
const placeNear = (free: readonly Span[], w: number, near: number): Span | undefined =>
  free
    .filter((span) => span.w >= w)
    .map((span) => ({ x: clamp(near - w / 2, span.x, rightOf(span) - w), w }))
    .toSorted((a, b) => Math.abs(centerOf(a) - near) - Math.abs(centerOf(b) - near))
    .at(0);

/** With `isTight`, labels ignore their preferred places, which would leave gaps that no other label can use. */
const packForms = (
  labels: readonly LaneLabel[],
  forms: number[],
  lane: readonly Span[],
  isTight: boolean,
) => {
  let free = lane;
  return labels.map(({ widths, near }, i): PackedLabel | null => {
    const place = placeNear(free, widths[forms[i]], isTight ? 0 : near);
    if (!place) return null;
    free = withoutSpan(free, place);
    return { ...place, form: forms[i] };
  });
};

/**
 * Returns a place for each label. They are given in order of importance, so later ones are shortened first, one form at
 * a time. A label is null only if it does not fit although all have their shortest form.
 */
export const pack = (labels: readonly LaneLabel[], free: readonly Span[]): (PackedLabel | null)[] => {
  const longest = Math.max(0, ...free.map(({ w }) => w));
  const forms = labels.map(({ widths }) => {
    const first = widths.findIndex((w) => w <= longest);
    return first < 0 ? widths.length - 1 : first;
  });
  for (;;) {
    const preferred = packForms(labels, forms, free, false);
    if (!preferred.includes(null)) return preferred;
    const tight = packForms(labels, forms, free, true);
    const canShorten = (form: number, i: number) => form < labels[i].widths.length - 1;
    const fullest = Math.min(...forms.filter(canShorten));
    if (!tight.includes(null) || fullest === Infinity) return tight;
    forms[forms.findLastIndex((form, i) => form === fullest && canShorten(form, i))] += 1;
  }
};

/**
 * Estimates the width of a permanent label generously instead of measuring it. Its place then does not depend on the font,
 * so the still of index.html has it, too.
 */
export const roomFor = (text: string): number => {
  const count = (letters: RegExp) => text.match(letters)?.length ?? 0;
  return 6.6 * text.length + 2.4 * count(/[A-Z\d]/g) + 4 * count(/[MWmw]/g) + 2;
};
