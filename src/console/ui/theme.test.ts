import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { getTheme, setTheme, startTheme } from './theme.ts';

// Read from disk: the test runner hands out empty modules for style sheets.
const themeCss = readFileSync(`${import.meta.dirname}/theme.css`, 'utf8');
const contrastCss = readFileSync(`${import.meta.dirname}/theme-contrast.css`, 'utf8');

type Palette = Map<string, string>;

function palettes(): { [name: string]: Palette } {
  const light: Palette = new Map();
  const dark: Palette = new Map();
  for (const [, name, inLight, inDark] of themeCss.matchAll(/(--[\w-]+): light-dark\((#\w+), (#\w+)\)/g)) {
    light.set(name, inLight);
    dark.set(name, inDark);
  }
  const contrast: Palette = new Map();
  for (const [, name, colour] of contrastCss.matchAll(/(--[\w-]+): (#\w{6})/g)) contrast.set(name, colour);
  return { light, dark, contrast };
}

function luminance(hex: string): number {
  const [r, g, b] = [1, 3, 5].map((at) => {
    const part = parseInt(hex.slice(at, at + 2), 16) / 255;
    return part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a: string, b: string): number {
  const [dim, bright] = [luminance(a), luminance(b)].toSorted((x, y) => x - y);
  return (bright + 0.05) / (dim + 0.05);
}

const SURFACES = ['--bg', '--bg-app', '--bg-alt', '--bg-raised', '--bg-hover'];
const MEANINGS = ['ok', 'warning', 'error', 'busy'];
const TINTS = MEANINGS.map((meaning) => `--tint-${meaning}`);
const STATUS_INKS = [...MEANINGS, 'idle'].map((meaning) => `--status-${meaning}`);

const pairs = (inks: string[], grounds: string[]) =>
  inks.flatMap((ink) => grounds.map((ground) => [ink, ground]));

/** On a selection every ink is that of the selection, see base.css. */
const text = [
  ...pairs(['--text', '--text-muted', '--text-quiet', '--accent', ...STATUS_INKS], [...SURFACES, ...TINTS]),
  ...pairs(['--text-disabled'], ['--bg', '--bg-alt', '--bg-raised']),
  ...pairs(['--selection-text', '--selection-idle-text'], ['--selection', '--selection-idle']),
  ...pairs(['--accent-fill-text'], ['--accent-fill']),
  ...pairs(['--fill-text'], ['--fill-error', '--fill-busy', '--fill-ok']),
];

const shapes = [
  ...pairs(['--focus', '--border-control'], [...SURFACES, ...TINTS]),
  ...pairs(['--fill-load'], ['--bg', '--bg-alt', '--bg-raised']),
  ...pairs(STATUS_INKS, ['--track']),
];

describe.each(Object.entries(palettes()))('the %s theme', (_, palette) => {
  const below = (minContrast: number, list: string[][]) =>
    list.filter(([ink, ground]) => contrast(palette.get(ink)!, palette.get(ground)!) < minContrast);

  it('shows text at 4.5:1 on every surface', () => expect(below(4.5, text)).toEqual([]));
  it('shows shapes at 3:1 on every surface', () => expect(below(3, shapes)).toEqual([]));
});

describe('the chosen theme', () => {
  beforeEach(() => localStorage.clear());

  it('is applied and remembered', () => {
    setTheme('dark');
    expect(document.documentElement.dataset.theme).toBe('dark');
    document.documentElement.dataset.theme = '';
    startTheme()();
    expect(document.documentElement.dataset.theme).toBe('dark');
  });

  it('falls back to the system when something else was stored', () => {
    localStorage.setItem('ui.theme', '"neon"');
    expect(getTheme()).toBe('system');
  });
});
