/**
 * Joins the windows of several screens into one. They share the elements around the picture. Whatever stands beside these
 * is shown where media queries have the answers with which the console drew it.
 */
import { stillOf, type Sheet } from './markup.ts';

export type Frame = { html: string; answers: [query: string, matches: boolean][] };

type Side = { element: Element; condition: string };

const conditionOf = ({ answers }: Frame): string =>
  answers
    .map(([query, matches]) => {
      const any = `(${query.replace(/[^,]+/g, '($&)').replaceAll(',', ' or ')})`;
      return matches ? any : `(not ${any})`;
    })
    .join(' and ');

/** From the picture's pane outwards. */
const ancestorsOf = (element: Element): Element[] =>
  element.parentElement ? [element, ...ancestorsOf(element.parentElement)] : [];

const tagOf = (element: Element): string => (element.cloneNode() as Element).outerHTML;

/** `sides`: for each screen, the elements on one side of an ancestor. Those that are equal are written once. */
function joinSides(sides: Side[][], shownIf: (conditions: string[]) => string): string {
  const byPlace = sides.flatMap((side) => side.map((one, place) => ({ ...one, place })));
  const equal = Map.groupBy(
    byPlace.toSorted((a, b) => a.place - b.place),
    ({ element, place }) => place + element.outerHTML,
  );
  return Array.from(equal.values(), (all) => {
    const [{ element }] = all;
    element.setAttribute('data-screens', shownIf(all.map(({ condition }) => condition)));
    return element.outerHTML;
  }).join('');
}

/** `pictures` go into the pane. */
export function joinFrames(frames: Frame[], pictures: string, sheet: Sheet): string {
  const spines = frames.map(({ html }) => ancestorsOf(stillOf(html).querySelector('.map-pane')!));
  const known: string[] = [];
  const shownIf = (conditions: string[]): string => {
    const any = [...new Set(conditions)].map((one) => `(${one})`).join(' or ');
    if (!known.includes(any))
      sheet.add(`@media not (${any}){#still [data-screens="${known.push(any) - 1}"]{display:none}}`);
    return String(known.indexOf(any));
  };
  const html = spines[0].reduce((inner, first, level) => {
    const elements = spines.map((spine) => spine[level]);
    const other = elements.find((element) => tagOf(element) !== tagOf(first));
    if (other)
      throw new Error(`The still cannot join ${tagOf(first)} and ${tagOf(other)} around the picture.`);
    const sides = (pick: (siblings: Element[], at: number) => Element[]) =>
      elements.map((element, i) => {
        const siblings = [...element.parentElement!.children];
        const condition = conditionOf(frames[i]);
        return pick(siblings, siblings.indexOf(element)).map((one) => ({ element: one, condition }));
      });
    const before = sides((siblings, at) => siblings.slice(0, at));
    const after = sides((siblings, at) => siblings.slice(at + 1));
    const own = tagOf(first).replace(/<\/\w+>$/, (end) => inner + end);
    return joinSides(before, shownIf) + own + joinSides(after, shownIf);
  }, pictures);
  return sheet.withoutStyles(html);
}
