/** One shape for each kind of application, so that a virtual machine can be recognized without its name. */
import type { AppKey } from '../../../simulation/domain/machines/guests.ts';

const BOX = 'M1.5 2.5h13v11h-13z';
const SHAPES = {
  program: `${BOX}M1.5 5.5h13M4 8.5h5M4 11h3`,
  database: `${BOX}M1.5 6.2h13M1.5 9.8h13M6 2.5v11`,
  key: 'M8.3 8a3.3 3.3 0 1 0-6.6 0 3.3 3.3 0 0 0 6.6 0h6.2v3M11.8 8v2.2',
  mail: 'M1.5 3.5h13v9h-13zM2 4.5 8 9l6-4.5',
  web: 'M8 1.5a6.5 6.5 0 0 0 0 13 6.5 6.5 0 0 0 0-13c-3.7 3-3.7 10 0 13 3.7-3 3.7-10 0-13M1.5 8h13',
  files: 'M1.5 3.5v9h13v-7h-7L6 3.5z',
  screen: 'M1.5 2.5h13v9h-13zM5 14h6M8 11.5V14',
};

const SHAPE_OF: Record<AppKey, keyof typeof SHAPES> = {
  none: 'program',
  dns: 'key',
  'domain-controller': 'key',
  'file-server': 'files',
  print: 'files',
  'web-static': 'web',
  'web-aspnet': 'web',
  sharepoint: 'files',
  'line-of-business': 'program',
  'sql-server': 'database',
  exchange: 'mail',
  scvmm: 'program',
  'terminal-server': 'screen',
  proxy: 'web',
  desktop: 'screen',
};

export function AppGlyph({ app }: { app: AppKey }) {
  return (
    <svg className="map-app" viewBox="0 0 16 16" width={16} height={16} aria-hidden="true">
      <path
        d={SHAPES[SHAPE_OF[app]]}
        fill="none"
        stroke="currentColor"
        strokeWidth={1.2}
        strokeLinejoin="round"
      />
    </svg>
  );
}
