import { globSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { exitsIn } from './exits.ts';

it('given the sources of the window, then nothing downloads, copies or prints except through the export module', () => {
  const files = globSync(
    'src/{app,api/client,console,plan,present,learn,powershell/views,powershell/view-script,simulation/worker/client}/**/*.{ts,tsx}',
  )
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !/\.test\.|\/testing\//.test(file));
  expect(files.length).toBeGreaterThan(500);
  expect(files.flatMap((file) => exitsIn(file, readFileSync(file, 'utf8')))).toEqual([]);
});

it.each([
  "import { download } from '../../ui/export/download.ts';",
  "import { CopyButton } from '../../ui/export/copy-button.tsx';",
  "await import('../../ui/export/deliver.ts');",
  'navigator.clipboard.writeText(text);',
  "navigator['share']({ text });",
  "event.clipboardData.setData('text/plain', text);",
  'open(URL.createObjectURL(blob));',
  'window.print();',
  'print();',
  '<a href={text} download />;',
])('given a new export with %s, then it is found', (code) => {
  expect(exitsIn('src/console/features/new/export.tsx', code)).toHaveLength(1);
});
