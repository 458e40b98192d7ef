import type { ReactNode } from 'react';

/** The console's own icons, on a 16 by 16 grid in `currentColor`. `soft` areas are filled with a tint of that color. */
const soft = { fill: 'currentColor', fillOpacity: 0.18 };
const solid = { fill: 'currentColor', stroke: 'none' };

export const iconShapes = {
  close: <path d="M4 4l8 8M12 4l-8 8" />,
  export: <path d="M8 2v8M5 7l3 3 3-3M2.5 11v2.5h11V11" />,
  host: (
    <>
      <rect x="3.5" y="1.5" width="9" height="13" rx="1" {...soft} />
      <path d="M5.5 4.5h5M5.5 6.5h5M8 12h.01" />
    </>
  ),
  vm: (
    <>
      <rect x="1.5" y="3.5" width="13" height="9" rx="1" {...soft} />
      <path d="m6.5 6 3.5 2-3.5 2z" {...solid} />
    </>
  ),
  lun: (
    <>
      <path d="M2.5 4v8c0 1.2 2.5 2 5.5 2s5.5-.8 5.5-2V4" {...soft} />
      <ellipse cx="8" cy="4" rx="5.5" ry="2" />
    </>
  ),
  array: (
    <>
      <rect x="1.5" y="2.5" width="13" height="5" rx="1" {...soft} />
      <rect x="1.5" y="8.5" width="13" height="5" rx="1" {...soft} />
      <path d="M4 5h.01M4 11h.01M7 5h5M7 11h5" />
    </>
  ),
  cluster: (
    <>
      <path d="M8 4.5 4 11M8 4.5l4 6.5M4.5 12h7" />
      <rect x="6" y="1.5" width="4" height="4" rx="1" {...solid} />
      <rect x="1.5" y="10.5" width="4" height="4" rx="1" {...solid} />
      <rect x="10.5" y="10.5" width="4" height="4" rx="1" {...solid} />
    </>
  ),
  network: (
    <>
      <path d="M1.5 8h13M8 8v3.5M4 8V4.5M12 8V4.5" />
      <rect x="2" y="1.5" width="4" height="3" {...solid} />
      <rect x="10" y="1.5" width="4" height="3" {...solid} />
      <rect x="6" y="11.5" width="4" height="3" {...solid} />
    </>
  ),
  folder: <path d="M1.5 4.5v8h13v-7h-7l-1.5-2h-4.5z" {...soft} />,
  play: <path d="M4 2.5v11l9-5.5z" {...solid} />,
  pause: <path d="M4 2.5h3v11H4zM9 2.5h3v11H9z" {...solid} />,
  stop: <rect x="3" y="3" width="10" height="10" {...solid} />,
  step: <path d="M3 2.5v11l7-5.5zM11 2.5h2.5v11H11z" {...solid} />,
  'step-back': <path d="M13 2.5v11L6 8zM2.5 2.5H5v11H2.5z" {...solid} />,
  rewind: <path d="M8 2.5v11L1 8zM15 2.5v11L8 8z" {...solid} />,
  undo: <path d="M5.5 2.5l-3 3 3 3m-3-3H10a3.7 3.7 0 0 1 0 7.5H6" />,
  bolt: <path d="M9.5 1 3 9.2h4.2L6 15l7-8.8H8.7z" {...solid} />,
  heal: (
    <>
      <rect x="1.5" y="1.5" width="13" height="13" rx="3" {...soft} />
      <path d="M8 4.5v7M4.5 8h7" strokeWidth="2" />
    </>
  ),
  migrate: (
    <>
      <rect x="1.5" y="3.5" width="4" height="9" {...soft} />
      <path d="M7 8h7M11 5l3 3-3 3" strokeWidth="1.5" />
    </>
  ),
  warning: (
    <>
      <path d="M8 1.8 15 14H1z" {...soft} strokeLinejoin="round" />
      <path d="M8 6v4M8 11v1.5" strokeWidth="1.6" />
    </>
  ),
  error: (
    <>
      <circle cx="8" cy="8" r="6.7" {...solid} />
      <path d="m5.5 5.5 5 5M10.5 5.5l-5 5" stroke="var(--icon-cutout, var(--bg))" strokeWidth="1.7" />
    </>
  ),
  ok: (
    <>
      <rect x="2" y="2" width="12" height="12" rx="2" {...soft} />
      <path d="m4.8 8.2 2.3 2.3 4.2-4.8" strokeWidth="1.6" />
    </>
  ),
  info: (
    <>
      <rect x="1.5" y="1.5" width="13" height="13" rx="3" {...soft} />
      <path d="M8 7v5M8 4v1.7" strokeWidth="1.8" />
    </>
  ),
  busy: (
    <>
      <circle cx="8" cy="8" r="6" strokeOpacity="0.35" strokeWidth="2" />
      <path d="M8 2a6 6 0 0 1 6 6" strokeWidth="2" />
    </>
  ),
  idle: <circle cx="8" cy="8" r="5.5" />,
  hourglass: <path d="M3 1.5h10M3 14.5h10M4.5 1.5c0 6 7 7 7 13M11.5 1.5c0 6-7 7-7 13M6 13.5 8 11l2 2.5z" />,
  store: (
    <>
      <rect x="2.5" y="2.5" width="11" height="11" rx="1" {...soft} />
      <path d="M5.5 4.8v4.5M8 4.8v4.5M10.5 4.8v4.5M4.8 11.5h1.4" />
    </>
  ),
  tape: (
    <>
      <rect x="1.5" y="3.5" width="13" height="9" rx="1" {...soft} />
      <path d="M5.3 9.6a1.6 1.6 0 1 1 .01 0h5.4a1.6 1.6 0 1 0-.01 0" />
    </>
  ),
  cloud: <path d="M4.3 12.5a3 3 0 0 1-.4-6 4.2 4.2 0 0 1 8.1.6 2.7 2.7 0 0 1-.2 5.4z" {...soft} />,
  fire: (
    <path
      d="M8.6.8c.4 4 4.9 4.5 4.9 9.2a5.5 5.2 0 0 1-11 0c0-1.9.9-3.4 2-4.5.1 1.1.5 1.8 1.2 2.2C5.4 4.8 6.4 2.3 8.6.8z"
      {...solid}
    />
  ),
  lock: (
    <>
      <rect x="3" y="7" width="10" height="7.5" rx="1" {...soft} />
      <path d="M5 7V4.5a3 3 0 0 1 6 0V7M8 9.5V12" />
    </>
  ),
  clock: (
    <>
      <circle cx="8" cy="8" r="6.5" {...soft} />
      <path d="M8 4v4.2l2.8 1.8" />
    </>
  ),
  menu: <path d="M2 4h12M2 8h12M2 12h12" />,
  search: (
    <>
      <circle cx="6.5" cy="6.5" r="4.5" {...soft} />
      <path d="m10 10 4.5 4.5" strokeWidth="2" />
    </>
  ),
  columns: (
    <>
      <rect x="1.5" y="2.5" width="13" height="11" />
      <path d="M1.5 5.5h13M6 5.5v8M10.5 5.5v8" />
    </>
  ),
  group: <path d="M1.5 3h5M4 6.5h10.5M4 9.5h10.5M1.5 13h5" />,
  map: (
    <>
      <path d="m1.5 4 4-2 5 2 4-2v10l-4 2-5-2-4 2z" {...soft} />
      <path d="M5.5 2v10M10.5 4v10" />
    </>
  ),
  jobs: (
    <>
      <rect x="2.5" y="2.5" width="11" height="12" {...soft} />
      <path d="M6 1.5h4v2H6zM5 7l1 1 1.5-2M9.5 7.5H12M5 11l1 1 1.5-2M9.5 11.5H12" />
    </>
  ),
  chart: (
    <>
      <path d="M1.5 1.5v13h13" />
      <path d="m3.5 11 3-4 3 2 4-5.5" strokeWidth="1.5" />
    </>
  ),
  library: <path d="M2.5 2.5h3v11h-3zM6.5 2.5h3v11h-3zM10.5 3l2.5-.5 1.5 10.5-2.5.5z" {...soft} />,
  print: <path d="M4.5 5.5v-3h7v3m-7 6h-3v-6h13v6h-3m-7-2h7v4h-7z" />,
  script: (
    <>
      <rect x="1.5" y="2.5" width="13" height="11" rx="1" {...soft} />
      <path d="m4 6 2.5 2L4 10M8 10.5h3.5" />
    </>
  ),
  settings: (
    <>
      <path d="M2 4.5h12M2 8h12M2 11.5h12" />
      <path d="M4 3h2v3H4zM9.5 6.5h2v3h-2zM6 10h2v3H6z" {...solid} />
    </>
  ),
  book: (
    <path
      d="M8 3.5c-2-1.3-4-1.5-6.5-1v10c2.5-.5 4.5-.3 6.5 1 2-1.3 4-1.5 6.5-1v-10c-2.5-.5-4.5-.3-6.5 1zm0 0v10"
      {...soft}
    />
  ),
  user: (
    <>
      <circle cx="8" cy="5" r="3" {...soft} />
      <path d="M2 14.5c.5-3.5 3-5 6-5s5.5 1.5 6 5z" {...soft} />
    </>
  ),
  refresh: <path d="M13.5 8a5.5 5.5 0 1 1-1.8-4M13.5 1.5V5H10" strokeWidth="1.5" />,
  theme: (
    <>
      <circle cx="8" cy="8" r="6.5" />
      <path d="M8 1.5a6.5 6.5 0 0 1 0 13z" {...solid} />
    </>
  ),
  add: <path d="M8 2.5v11M2.5 8h11" strokeWidth="2" />,
  remove: <path d="m3.5 3.5 9 9M12.5 3.5l-9 9" strokeWidth="2" />,
  pencil: <path d="m2.5 13.5.8-3.3 7.9-7.9 2.5 2.5-7.9 7.9zM9.7 3.8l2.5 2.5" />,
  check: <path d="m3 8.5 3.5 3.5L13 4.5" strokeWidth="2" />,
  power: <path d="M8 1.8v5.4M4.6 3.8a5.5 5.5 0 1 0 6.8 0" strokeWidth="1.6" />,
  running: <path d="M5 3.6v8.8L12.4 8z" {...solid} />,
  stopped: <rect x="3.5" y="3.5" width="9" height="9" />,
  saved: <path d="M3.5 2.5h7l2 2v9h-9zM5.5 2.5v3h4v-3M5.5 13.5v-4h5v4" />,
  camera: (
    <>
      <path d="M1.5 5h3l1.2-2h4.6l1.2 2h3v8.5h-13z" {...soft} />
      <circle cx="8" cy="9" r="2.6" />
    </>
  ),
  eye: (
    <>
      <path d="M1.5 8C4 4 12 4 14.5 8 12 12 4 12 1.5 8z" />
      <circle cx="8" cy="8" r="2" />
    </>
  ),
  heart: <path d="M1 8.5h3.2L6 4l3 8 1.8-3.5H15" strokeWidth="1.4" />,
  hint: <path d="M5.5 10.5C3 8.5 3.5 2 8 2s5 6.5 2.5 8.5V12h-5zM6 14.5h4" {...soft} />,
  overview: <path d="M1.5 2.5H7V7H1.5zM9 2.5h5.5V7H9zM1.5 9h13v4.5h-13z" {...soft} strokeLinejoin="round" />,
  screen: <path d="M1.5 2.5h13v9h-13zM5 14h6M8 11.5V14" {...soft} strokeLinejoin="round" />,
  why: (
    <>
      <circle cx="8" cy="8" r="6.5" {...soft} />
      <path d="M6.2 6.3c.1-2.4 3.7-2.3 3.7-.1 0 1.5-1.9 1.5-1.9 3M8 10.7v1.5" strokeWidth="1.5" />
    </>
  ),
  branch: <path d="M4.5 5v6M11.5 7c0 3-7 1-7 4M3 2h3v3H3zM3 11h3v3H3zM10 4h3v3h-3z" strokeLinejoin="round" />,
  'zoom-in': <path d="M10 10a4.5 4.5 0 1 0-.1.1l4.6 4.4M4.5 6.8h4.6M6.8 4.5v4.6" />,
  'zoom-out': <path d="M10 10a4.5 4.5 0 1 0-.1.1l4.6 4.4M4.5 6.8h4.6" />,
  fold: <path d="m4 4 4 4-4 4M9 4l4 4-4 4" strokeWidth="1.4" />,
  unfold: <path d="M12 4 8 8l4 4M7 4 3 8l4 4" strokeWidth="1.4" />,
  'chevron-right': <path d="m6 3.5 4.5 4.5L6 12.5" strokeWidth="1.5" />,
  'chevron-down': <path d="m3.5 6 4.5 4.5L12.5 6" strokeWidth="1.5" />,
  'sort-up': <path d="m4 10 4-4 4 4z" {...solid} />,
  'sort-down': <path d="m4 6 4 4 4-4z" {...solid} />,
} satisfies { [name: string]: ReactNode };
