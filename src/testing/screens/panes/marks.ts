/** Reads what an element conveys besides its text: tooltips, tones, states, sizes and positions. */
import { allIn } from '../clicks.ts';
import { readTranscript } from '../reading.ts';

const MEANINGFUL =
  /^(title|placeholder|min|max|disabled|data-.*|aria-(label|value(now|text)|disabled|pressed|selected|checked|current|invalid|sort|busy))$/;

/** Attributes that only serve the keyboard, the glossary or a component library. */
const TECHNICAL =
  /^data-(id$|may-cut|word|column|entry|index|part|kind|type|open|side|align|base-ui|recharts|composite|activation|orientation|highlighted|rootownerid|.*-style)/;

/** Classes that convey a tone. An element's first class is otherwise just its name; further classes give its state. */
const TONE = /error|warn|busy|bad|good|-ok|problem|down|lost|fail|better|worse|late|over$/;
const LAYOUT = /^(recharts|ui-(rich|numeric|muted|panes|wide|steady|grid))/;

/** The drawings in which a position or length represents a figure. */
const TO_SCALE =
  '[class*=outage-chart], [class*=time-], [class*=years], [class*=assessment], [class*=ping], [class*=spark], .recharts-layer, .wiring-gap';
const GEOMETRY = /^(c?[xy][12]?|width|height|d|points|transform)$/;

const rounded = (value: string) =>
  value.replaceAll(/\d+\.\d{2,}/g, (long) => String(Number(Number(long).toFixed(Number(long) < 1 ? 2 : 1))));

/** Shortens long values, since a curve has hundreds of points. */
const shortened = (value: string) =>
  value.length > 70 ? `${value.slice(0, 35)}…${value.slice(-35)}` : value;

const lengthsOf = (element: Element): string[] => {
  const isToScale =
    element instanceof SVGElement && element.closest(TO_SCALE) && !element.closest('svg[viewBox^="0 0 16"]');
  const drawn = [...element.attributes].filter(
    ({ name, value }) => GEOMETRY.test(name) && (isToScale || (name !== 'height' && value.endsWith('%'))),
  );
  const styled = (element.getAttribute('style') ?? '')
    .split(/; ?/)
    .filter((rule) => /%$|scale|flex-grow|^--(?!nested|place)[\w-]+: [\d.]+$/.test(rule));
  return [...drawn.map(({ name, value }) => `${name}=${value}`), ...styled].map(rounded).map(shortened);
};

const attributesOf = (element: Element): string[] =>
  [...element.attributes].flatMap(({ name, value }) => {
    if (
      !MEANINGFUL.test(name) ||
      TECHNICAL.test(name) ||
      value === 'false' ||
      (name === 'aria-sort' && value === 'none')
    )
      return [];
    const short = name.replace(/^(aria|data)-/, '');
    if (value === '' || value === 'true') return short;
    const isSaid =
      value === element.textContent ||
      (short === 'label' && value === element.closest('[title]')?.getAttribute('title'));
    return isSaid ? [] : `${short}=${value}`;
  });

const entryOf = (element: Element): string[] => {
  if (!/^(input|select|textarea|progress|meter)$/.test(element.localName)) return [];
  const { type, checked, value } = element as HTMLInputElement;
  if (type === 'radio' || type === 'checkbox') return checked ? ['chosen'] : [];
  return [`value=${shortened(String(value))}`];
};

const everyMarkOf = (element: Element): string[] => {
  const classes = [...element.classList].filter(
    (name, index) => (index > 0 || TONE.test(name)) && !LAYOUT.test(name),
  );
  // Sort, because the order of attributes depends on when each was set.
  const marks = [...classes, ...attributesOf(element), ...lengthsOf(element), ...entryOf(element)].toSorted();
  return marks.length > 0 ? [`[${marks.join(', ')}] `] : [];
};

/** Reads the page including its notices, which other readers omit. */
export const readPane = (): string[] =>
  [document.body, ...allIn(document, '.ui-notices > *')].flatMap((root) => readTranscript(root, everyMarkOf));
