/** ConvertTo-Html, line by line as in Windows PowerShell. */
import { toText, typeNameOf } from '../language/convert.ts';
import { joinedWithinLimit } from '../language/limits.ts';
import { isArray, type Value } from '../language/values.ts';
import { formatted } from '../language/values/format-text.ts';
import { selectedFieldsOf, selectorOf, type OutputField } from '../output/fields.ts';
import { gatheringSteps, INPUT, PROPERTIES, SWITCH, utility } from './define.ts';

const ENTITIES: Record<string, string> = { '<': '&lt;', '>': '&gt;', '&': '&amp;', '"': '&quot;' };

const encoded = (text: string): string =>
  text.replaceAll(/[<>&"'\u00a0-\u00ff]/g, (char) => ENTITIES[char] ?? `&#${char.charCodeAt(0)};`);

async function tableOf(
  items: readonly Value[],
  fields: readonly OutputField[],
  isList: boolean,
): Promise<string[]> {
  const labels = fields.map((it) => it.label);
  const lines =
    isList || items.length === 0
      ? []
      : [
          `<colgroup>${'<col/>'.repeat(fields.length)}</colgroup>`,
          `<tr>${labels.map((it) => `<th>${it}</th>`).join('')}</tr>`,
        ];
  for (const [index, item] of items.entries()) {
    const cells: string[] = [];
    for (const field of fields) {
      const value = await field.read(item);
      cells.push(`<td>${encoded(isArray(value) ? typeNameOf(value) : formatted(value))}</td>`);
    }
    if (isList && index > 0) lines.push('<tr><td><hr></td></tr>');
    lines.push(
      ...(isList
        ? cells.map((cell, at) => `<tr><td>${labels[at]}:</td>${cell}</tr>`)
        : [`<tr>${joinedWithinLimit(cells, '')}</tr>`]),
    );
  }
  return ['<table>', ...lines, '</table>'];
}

const LINES = { type: 'any', list: true } as const;

export const convertToHtml = utility({
  name: 'ConvertTo-Html',
  summary: 'Returns objects as the lines of a web page.',
  example: 'Get-ClusterGroup | ConvertTo-Html Name, State | Out-File groups.html',
  parameters: {
    Property: PROPERTIES,
    Head: { ...LINES, position: 1 },
    Title: { type: 'string', position: 2 },
    Body: { ...LINES, position: 3 },
    PreContent: LINES,
    PostContent: LINES,
    As: { type: 'string', values: ['Table', 'List'] },
    Fragment: SWITCH,
    InputObject: INPUT,
  },
  begin: (
    {
      Property = ['*'],
      Head,
      Title = 'HTML TABLE',
      Body = [],
      PreContent = [],
      PostContent = [],
      As,
      Fragment,
    },
    call,
  ) =>
    gatheringSteps(call, async (items) => {
      const selectors = Property.map((it) => selectorOf(it, ['name', 'label']));
      const fields = items.length === 0 ? [] : selectedFieldsOf(selectors, items[0], call.context);
      call.spend(items.length * fields.length);
      const content = [...PreContent, ...(await tableOf(items, fields, As === 'List')), ...PostContent];
      const page = [
        '<!DOCTYPE html PUBLIC "-//W3C//DTD XHTML 1.0 Strict//EN"  "http://www.w3.org/TR/xhtml1/DTD/xhtml1-strict.dtd">',
        '<html xmlns="http://www.w3.org/1999/xhtml">',
        '<head>',
        ...(Head ?? [`<title>${Title}</title>`]),
        '</head><body>',
        ...Body,
        ...content,
        '</body></html>',
      ];
      return (Fragment ? content : page).map(toText);
    }),
});
