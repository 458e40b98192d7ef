/**
 * Formats JSON for people. A value that fits on a line stays on one, so that a host or a virtual machine is read at a
 * glance.
 */
const WIDTH = 110;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Returns null as soon as the text exceeds `maxLength`, so that a list of 25,000 machines is not written twice. */
const inOneLine = (value: unknown, maxLength: number): string | null => {
  if (!isObject(value)) return JSON.stringify(value);
  const isList = Array.isArray(value);
  let line = '';
  for (const [name, inner] of isList ? value.slice(0, maxLength).entries() : Object.entries(value)) {
    line += `${line === '' ? '' : ', '}${isList ? '' : `${JSON.stringify(name)}: `}`;
    const text = line.length < maxLength ? inOneLine(inner, maxLength - line.length) : null;
    if (text === null) return null;
    line += text;
  }
  const whole = isList ? `[${line}]` : line === '' ? '{}' : `{ ${line} }`;
  return whole.length <= maxLength ? whole : null;
};

export const jsonText = (value: unknown, indent = ''): string => {
  if (!isObject(value)) return JSON.stringify(value);
  const line = indent === '' ? null : inOneLine(value, WIDTH - indent.length);
  if (line !== null) return line;
  const deeper = `${indent}  `;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const parts = Array.isArray(value)
    ? value.map((inner) => jsonText(inner, deeper))
    : Object.entries(value).map(([name, inner]) => `${JSON.stringify(name)}: ${jsonText(inner, deeper)}`);
  return `${open}\n${parts.length > 0 ? deeper : ''}${parts.join(`,\n${deeper}`)}\n${indent}${close}`;
};
