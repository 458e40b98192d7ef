/** Reads a screen's content as lines that can be compared. */
import { fireEvent } from '@testing-library/react';
import { allIn, openDialog } from './clicks.ts';
import type { OpenWindow } from './window.tsx';

const READ_ATTRIBUTES = [
  'aria-label',
  'title',
  'aria-disabled',
  'disabled',
  'aria-valuenow',
  'aria-valuetext',
  'data-tone',
  'aria-busy',
  'width',
];

const NOT_COMPARED = [
  // Notices depend on what has happened since the window opened.
  '.ui-notices, [aria-live].ui-visually-hidden',
  // This tooltip follows the focus.
  '.ui-focus-tip',
  // The version switch loads after a delay, and describes the datacenter as it started.
  '.app-versions',
].join();

const linesOf = (node: Node): string[] => {
  if (!(node instanceof Element)) return [node.textContent ?? ''];
  if (node.matches(NOT_COMPARED)) return [];
  const own = READ_ATTRIBUTES.flatMap((name) =>
    node.hasAttribute(name) ? `${name}=${node.getAttribute(name)}` : [],
  );
  return [...own, ...[...node.childNodes].flatMap(linesOf)];
};

export const readScreen = (): string[] =>
  linesOf(document.body)
    .map((line) => line.replaceAll(/\s+/g, ' ').trim())
    .filter(Boolean);

const textOf = (node: Node): string => {
  if (!(node instanceof Element)) return (node.textContent ?? '').replaceAll(/\s+/g, ' ');
  if (node.matches('svg, [hidden]')) return '';
  const text = [...node.childNodes].map(textOf).join('');
  if (node.matches('td, th, dt, dd, [role=gridcell]')) return `${text.trim()}|`;
  return node.matches('tr, [role=row], p') ? `\n${text}\n` : text;
};

/** Returns the text of the open dialog, or else of the view. Each row and paragraph is a line, and `|` ends a cell. */
export const readText = (): string => textOf(openDialog() ?? document.querySelector('main')!);

/** Returns what an element shows besides text: a bar's length, a shape's meaning, or that it is disabled. */
const marksOf = (element: Element): string[] =>
  [
    /^[\d.]+%$/.test(element.getAttribute('width') ?? '') &&
      `${Math.round(Number.parseFloat(element.getAttribute('width')!))} %`,
    element.matches('[role=slider]') && element.getAttribute('aria-valuetext'),
    element.matches('.block, .strip > i, .performance-marks > i, .ui-phase') &&
      element
        .getAttribute('style')
        ?.match(/[\d.]+(?=%)/g)
        ?.map((share) => Math.round(Number(share)))
        .join(' '),
    element.matches('.wiring-gap') &&
      [...element.children]
        .map(
          (path) =>
            `${path.getAttribute('class')} ${path.getAttribute('d')!.replaceAll(/^M0 |\.\d+|C.*(?= )/g, '')}`,
        )
        .join(', '),
    element.matches('[data-tone]:not([data-tone=plain], [data-tone=ok])') &&
      element.getAttribute('data-tone'),
    element.matches('[role=img]') && element.getAttribute('aria-label'),
    /\b(?:ui|overview)-(?:status-|bar-)?(error|warning|busy)\b/.exec(
      element.getAttribute('class') ?? '',
    )?.[1],
    element.matches(':disabled, [aria-disabled=true]') && 'disabled',
    element.matches('input:checked') && 'chosen',
    element.matches('select, input:not([type=radio], [type=checkbox])') &&
      (element as HTMLInputElement).value,
  ].flatMap((mark) => (mark ? `[${mark}] ` : []));

const transcriptOf = (node: Node, marks: typeof marksOf): string => {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (node.hasAttribute('class') && node.matches(NOT_COMPARED)) return '';
  const text = [...marks(node), ...[...node.childNodes].map((child) => transcriptOf(child, marks))].join('');
  const line = text.replaceAll('\n', ' ');
  // Selectors would take several times as long.
  const [tag, role] = [node.localName, node.getAttribute('role')];
  if (/^(td|th|dt)$/.test(tag) || role === 'gridcell') return `${line} | `;
  if (tag === 'dd') return `${line}\n`;
  if (/^(tr|li|p|figure)$/.test(tag) || role === 'row' || node.hasAttribute('data-id')) return `\n${line}\n`;
  return /^(div|section|h2|h3)$/.test(tag) ? `\n${text}\n` : ` ${text} `;
};

/** Returns the open dialog, or else the window, as human-readable lines. */
export const readTranscript = (root: Element = openDialog() ?? document.body, marks = marksOf): string[] =>
  transcriptOf(root, marks)
    .split('\n')
    .map((line) =>
      line
        .replaceAll(/\s+/g, ' ')
        .replaceAll(/ (?=[.,;:])/g, '')
        .trim(),
    )
    .filter(Boolean);

/**
 * Reads what a screen fixes when it opens, by design: its object, the kind of failover, a card's entries, and the
 * settings against which a form detects changes (`console/api-hooks/current-settings.ts`).
 */
export const readKind = (): string =>
  [
    location.hash,
    openDialog()?.textContent.startsWith('Planned failover'),
    openDialog()?.textContent.includes('complete the form or change a setting'),
    allIn(document, '[aria-label^="Card of"] .ui-menu-label').map((entry) => entry.textContent),
  ].join();

const fields = () =>
  allIn(openDialog() ?? document.createElement('div'), 'input, select') as HTMLInputElement[];

const isTicked = ({ type }: HTMLInputElement) => type === 'radio' || type === 'checkbox';

export const readChoices = () => fields().map((field) => (isTicked(field) ? field.checked : field.value));

/**
 * Applies the old dialog's choices to the reopened one, since an open dialog keeps its proposals (principle 9). Returns
 * false if they are not offered anymore.
 */
export const choose = async (
  window: OpenWindow,
  choices: ReturnType<typeof readChoices>,
): Promise<boolean> => {
  for (const [index, value] of choices.entries()) {
    const field = fields().at(index);
    if (!field || readChoices()[index] === value || (field.type === 'radio' && !value)) continue;
    if (isTicked(field)) fireEvent.click(field);
    else fireEvent.change(field, { target: { value } });
    await window.settle();
  }
  return readChoices().length !== choices.length || readChoices().join() === choices.join();
};
