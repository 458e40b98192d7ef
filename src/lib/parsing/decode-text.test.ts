import { expect, it } from 'vitest';
import { decodeText } from './decode-text.ts';

const TEXT = 'München, 10 €, 東京, 🖥, \uFFFD';
const wide = (text: string) => Buffer.from(text, 'utf16le');
const raw = (bytes: string) => Buffer.from(bytes, 'latin1');

it.each([
  ['UTF-8', (text: string) => Buffer.from(text)],
  ['UTF-16LE', wide],
  ['UTF-16BE', (text: string) => wide(text).swap16()],
])('given %s with or without a byte-order mark, then the text is the same', (encoding, encode) => {
  for (const mark of ['', '\uFEFF'])
    expect(decodeText(encode(mark + TEXT))).toEqual({ text: TEXT, encoding, invalidAt: -1 });
});

it.each([
  ['\x8Akoda \x96 10 \x80', 'Škoda – 10 €', 0],
  ['S\xE3o Jo\xE3o', 'São João', 1],
  ['Caf\xE9', 'Café', 3],
  ['\xC4\xB1 \xFC \xE4', 'Ä± ü ä', 3],
])('given the bytes %j, then they are read as Windows-1252', (bytes, text, invalidAt) => {
  expect(decodeText(raw(bytes))).toEqual({ text, encoding: 'Windows-1252', invalidAt });
});

it.each([
  ['a byte-order mark', raw('\xEF\xBB\xBFa\xFC'), 'UTF-8', 1],
  ['more valid characters', raw('\xC3\xB6\xC3\xBC\xFC'), 'UTF-8', 2],
  ['UTF-16', wide('ab\uD83Dc'), 'UTF-16LE', 2],
])('given a damaged character and %s, then no code page is guessed', (_, bytes, encoding, invalidAt) => {
  expect(decodeText(bytes)).toMatchObject({ encoding, invalidAt });
});
