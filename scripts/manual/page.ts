/** Reads one page of Markdown: its HTML, and its sections with their text and links. */
import Slugger from 'github-slugger';
import { Marked, Renderer, type MarkedToken, type Token, type Tokens } from 'marked';
import { builtLink, targetOf } from './addresses.ts';
import type { Size } from './picture-size.ts';

/** From one heading to the next. `targets` are the files of the project that it links to. */
export type Section = { depth: number; heading: string; anchor: string; text: string; targets: string[] };
export type Page = { source: string; title: string; html: string; sections: Section[] };

export const escaped = (text: string): string =>
  text.replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const textOf = (tokens: readonly Token[]): string =>
  (tokens as MarkedToken[])
    .map((token) => {
      if (token.type === 'table')
        return [token.header, ...token.rows]
          .map((row) => `${row.map((cell) => textOf(cell.tokens)).join(' · ')}\n`)
          .join('');
      // The search could not show the description of a picture.
      if (token.type === 'image') return '';
      if (token.type === 'list') return token.items.map((item) => `${textOf(item.tokens)}\n`).join('');
      if ('tokens' in token && token.tokens) return textOf(token.tokens);
      return 'text' in token ? token.text : '\n';
    })
    .join('');

/** Left to itself, a browser breaks R-104 at its hyphen, and squeezes a sentence into a column of single words. */
const widthClass = ({ length }: string): string => {
  if (length <= 10) return ' class="manual-short"';
  return length > 80 ? ' class="manual-long"' : '';
};

/** Tables and code scroll sideways on a phone, so the keyboard must reach them. */
const rendererWith = (
  anchors: ReadonlyMap<Token, string>,
  sizes: ReadonlyMap<Token, Size | null>,
): Renderer => {
  const plain = Renderer.prototype;
  return Object.assign(new Renderer(), {
    heading(this: Renderer, token: Tokens.Heading) {
      const { depth, tokens } = token;
      return `<h${depth} id="${anchors.get(token) ?? ''}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    table(this: Renderer, token: Tokens.Table) {
      return `<div class="manual-table" role="group" aria-label="Table" tabindex="0">${plain.table.call(this, token)}</div>\n`;
    },
    tablecell(this: Renderer, token: Tokens.TableCell) {
      return plain.tablecell.call(this, token).replace('>', `${widthClass(textOf(token.tokens))}>`);
    },
    code(this: Renderer, token: Tokens.Code) {
      return plain.code.call(this, token).replace('<pre>', '<pre tabindex="0">');
    },
    image(token: Tokens.Image) {
      const [href, size] = [escaped(token.href), sizes.get(token)];
      const room = size ? ` width="${size.width}" height="${size.height}"` : '';
      return `<a class="manual-picture" href="${href}"><img src="${href}" alt="${escaped(token.text)}"${room}></a>`;
    },
    // The pages use no HTML. What looks like it, such as <name>, is meant to be read.
    html: ({ text }: Tokens.HTML | Tokens.Tag) => escaped(text),
  });
};

export const readPage = (
  source: string,
  markdown: string,
  sizeOf: (picture: string) => Size | null = () => null,
): Page => {
  const marked = new Marked();
  const tokens = marked.lexer(markdown);
  const slugger = new Slugger();
  const anchors = new Map<Token, string>();
  const sizes = new Map<Token, Size | null>();
  const sections: Section[] = [];
  for (const token of tokens as MarkedToken[]) {
    if (token.type === 'heading') {
      const heading = textOf(token.tokens);
      const anchor = slugger.slug(heading);
      anchors.set(token, anchor);
      sections.push({ depth: token.depth, heading, anchor, text: '', targets: [] });
    }
    const section = sections.at(-1);
    if (!section) throw new Error(`${source} has no title. Begin it with a heading.`);
    if (token.type !== 'heading') section.text += textOf([token]);
    void marked.walkTokens([token], (inner) => {
      if (inner.type !== 'link' && inner.type !== 'image') return;
      const link = inner as Tokens.Link | Tokens.Image;
      const target = targetOf(source, link.href);
      if (target !== null) section.targets.push(target);
      if (target !== null && link.type === 'image') sizes.set(link, sizeOf(target));
      link.href = builtLink(source, link.href);
    });
  }
  const html = marked.parser(tokens, { ...marked.defaults, renderer: rendererWith(anchors, sizes) });
  return { source, title: sections[0]?.heading ?? source, html, sections };
};

export const targetsOf = ({ sections }: Page): string[] => sections.flatMap(({ targets }) => targets);
