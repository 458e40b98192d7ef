/** Datacenter files as editors, Windows PowerShell and spreadsheets save them. */
import { describe, expect, it } from 'vitest';
import { readText } from './encoding.ts';
import { utf16, utf8 } from './testing/bytes.ts';

const TEXT = '{\r\n  "name": "München",\r\n  "description": "10 €, 東京, 🖥"\r\n}\r\n';

const withMark = (text: string) => `\uFEFF${text}`;

describe('readable files', () => {
  it.each([
    ['UTF-8', utf8(TEXT)],
    ['UTF-8 with a byte-order mark', utf8(withMark(TEXT))],
    ['UTF-16 of Windows PowerShell', utf16(withMark(TEXT), true)],
    ['UTF-16 without a mark', utf16(TEXT, true)],
    ['big-endian UTF-16', utf16(withMark(TEXT), false)],
    ['big-endian UTF-16 without a mark', utf16(TEXT, false)],
  ])('given a file in %s, when it is read, then its text is the same', (_, bytes) => {
    expect(readText(bytes)).toEqual({ ok: true, text: TEXT });
  });

  it.each([
    ['two characters in UTF-16', utf16('{}', true), '{}'],
    ['nothing', utf8(''), ''],
    ['nothing but a mark', utf8(withMark('')), ''],
    ['a character that is cut off at the end', utf8('{"name":"é').slice(0, -1), '{"name":"'],
  ])('given a file of %s, when it is read, then its text is returned', (_, bytes, text) => {
    expect(readText(bytes)).toEqual({ ok: true, text });
  });
});
