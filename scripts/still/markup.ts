/** Turns what the console has drawn into markup that needs no script, and that the content policy allows. */
import { CONTROLS, nameOfControl } from '../../src/app/startup/still.ts';

/** What the keyboard and screen readers find in the still: the sentence and its button. */
const SPOKEN = '.headline, .ui-primary';
const UNSEEN = ['id', 'title', 'aria-label', 'aria-keyshortcuts', 'data-id', 'data-part', 'focusable'];

function silence(element: Element): void {
  if (element.matches(SPOKEN)) return;
  if (element.querySelector(SPOKEN)) return [...element.children].forEach(silence);
  element.setAttribute('aria-hidden', 'true');
  for (const one of [element, ...element.querySelectorAll('*')]) {
    for (const name of UNSEEN) one.removeAttribute(name);
    if (one.matches('a, button, [tabindex]')) one.setAttribute('tabindex', '-1');
  }
}

/** Returns an element that holds the still form of `html`. Its style attributes are left to `withoutStyles`. */
export function stillOf(html: string): HTMLElement {
  const holder = document.createElement('div');
  holder.innerHTML = html;
  for (const control of holder.querySelectorAll(CONTROLS))
    control.setAttribute('data-control', nameOfControl(control));
  // A choice would be lost.
  for (const select of holder.querySelectorAll('select')) select.setAttribute('inert', '');
  [...holder.children].forEach(silence);
  return holder;
}

export const STYLE = / style="([^"]*)"/g;

/** Declarations, and the at-rule in which they apply, if any. */
export type Block = [declarations: string, atRule?: string];

/** The policy forbids style attributes, so each becomes a number with rules in a style sheet. */
export function createSheet() {
  const numbers = new Map<string, number>();
  let css = '';
  const numberOf = (blocks: Block[]): number => {
    const key = JSON.stringify(blocks);
    if (!numbers.has(key)) {
      numbers.set(key, numbers.size);
      for (const [declarations, atRule] of blocks) {
        const rule = `#still [data-style="${numbers.get(key)}"]{${declarations}}`;
        css += atRule ? `${atRule}{${rule}}` : rule;
      }
    }
    return numbers.get(key)!;
  };
  return {
    /** `blocksOf` returns the rules of the nth element with a style. */
    withoutStyles(html: string, blocksOf = (style: string, _nth: number): Block[] => [[style]]): string {
      let nth = 0;
      return html.replace(STYLE, (_, style: string) => ` data-style="${numberOf(blocksOf(style, nth++))}"`);
    },
    add: (rules: string) => void (css += rules),
    css: () => css,
  };
}

export type Sheet = ReturnType<typeof createSheet>;
