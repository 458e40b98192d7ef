import { expect, it } from 'vitest';
import { SHARE_PATTERN, shareServerOf, sharePath } from './witness-share.ts';

it.each([
  [String.raw`\\FS1\Witness`, String.raw`\\FS1\Witness`, 'FS1'],
  [
    String.raw`\\fs1.contoso.com\HVCLUSTER01 witness$`,
    String.raw`\\fs1.contoso.com\HVCLUSTER01 witness$`,
    'fs1.contoso.com',
  ],
  ['FS1 Witness', String.raw`\\FS1\Witness`, 'FS1'],
  ['Witness', 'Witness', null],
])('given the share %s, then it is shown as %s and lies on %s', (written, path, server) => {
  expect(SHARE_PATTERN.test(written)).toBe(true);
  expect(sharePath(written)).toBe(path);
  expect(shareServerOf(written)).toBe(server);
});

it.each([
  '',
  String.raw`\\FS1`,
  String.raw`\FS1\Witness`,
  String.raw`\\FS1\Witness\..\x`,
  '//FS1/Witness',
  '<b>',
])('given %j, then it is no share', (written) => {
  expect(SHARE_PATTERN.test(written)).toBe(false);
});
