import { readStored, writeStored } from './stored.ts';

export const themes = ['system', 'light', 'dark', 'contrast'] as const;
export type Theme = (typeof themes)[number];

export const themeTitles: { [T in Theme]: string } = {
  system: 'Use system setting',
  light: 'Light',
  dark: 'Dark',
  contrast: 'High contrast',
};

const KEY = 'ui.theme';

function isTheme(value: unknown): value is Theme {
  return themes.includes(value as Theme);
}

export function getTheme(): Theme {
  const stored = readStored(KEY);
  return isTheme(stored) ? stored : 'system';
}

export function setTheme(theme: Theme): void {
  writeStored(KEY, theme);
  applyTheme(theme);
}

/**
 * Applies the theme. Call it once before the first paint. Returns a function that stops following the system's contrast
 * setting.
 */
export function startTheme(): () => void {
  applyTheme(getTheme());
  const contrast = matchMedia('(prefers-contrast: more)');
  const follow = () => applyTheme(getTheme());
  contrast.addEventListener('change', follow);
  return () => contrast.removeEventListener('change', follow);
}

function applyTheme(theme: Theme): void {
  // CSS follows the system's light or dark setting through `color-scheme`, but has no such switch for high contrast.
  const moreContrast = theme === 'system' && matchMedia('(prefers-contrast: more)').matches;
  document.documentElement.dataset.theme = moreContrast ? 'contrast' : theme;
}
