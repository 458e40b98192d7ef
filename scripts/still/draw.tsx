/** The thread that draws the still: the real console on the real worker's first frame, for several screens. */
import { withFirstAnswers } from '../../src/app/startup/first-answers.ts';
import { createQueryClient } from '../../src/console/api-hooks/client.tsx';
import { asked, setRoom, setScreen, type Screen } from './screen.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import * as first from 'virtual:first-datacenter';
import { App } from '../../src/app/app.tsx';
import type { Lab } from '../../src/app/startup/boot.ts';
import { connectLink } from '../../src/simulation/worker/client/link.ts';
import { createPage } from '../../src/simulation/worker/client/testing/fake-page.ts';
import { applyFrames, applyStatus, createDatacenterStore } from '../../src/console/store/datacenter-store.ts';
import { holdParts } from '../../src/console/ui/loading/lazy.tsx';
import { createHost } from '../../src/simulation/worker/host.ts';
import { lazyParts } from '../../src/simulation/worker/lazy-parts.ts';
import { createHandClock } from '../../src/simulation/worker/testing/hand-clock.ts';
import { createMemoryDisk } from '../../src/simulation/worker/testing/memory-journal.ts';
import { fluidPictures, roomsOf } from './fluid.ts';
import { joinFrames, type Frame } from './frames.ts';
import { createSheet, stillOf } from './markup.ts';
import type { Still } from './plugin.ts';

/** One between each two breakpoints of the console. */
const SCREENS: Screen[] = [390, 800, 1000, 1440].flatMap((width) =>
  [false, true].map((isTouch) => ({ width, isTouch })),
);

/** The room of the picture on common screens, for each size of text in the theme: phones and laptops; then a desk. */
const ROOMS = [
  [
    { width: 360, height: 300 },
    { width: 390, height: 300 },
    { width: 420, height: 300 },
    { width: 808, height: 345 },
    { width: 1000, height: 345 },
  ],
  [{ width: 1400, height: 450 }],
];

const never = () => new Promise<never>(() => {});

/** The clock stands, and no query is answered: as in the first picture of a visit. */
async function firstLab(): Promise<Lab> {
  const clock = createHandClock();
  const journal = createMemoryDisk().journal();
  const host = createHost({
    parts: lazyParts,
    clock,
    journal,
    locks: null,
    writerLock: '',
    place: '/',
    build: '',
    keep: async () => {},
  });
  const [store, queries] = [createDatacenterStore(), createQueryClient()];
  const openFirst = async () => withFirstAnswers(first, store, queries);
  const link = connectLink({ openFirst }, createPage(clock, host).page);
  link.onFrame((frame) => applyFrames(store, [frame]));
  await new Promise<void>((live) =>
    link.onStatus((status) => {
      applyStatus(store, status);
      if (status.kind === 'crashed') throw new Error(status.message);
      if (status.kind === 'live') live();
    }),
  );
  return { store, queries, api: { fetch: never, mode: () => 'page' }, files: never };
}

/** The sizes of the smallest text, with the media query in which each applies. */
function textSizes(root: string) {
  const theme = readFileSync(join(root, 'src/console/ui/theme.css'), 'utf8');
  const [usual, large] = Array.from(theme.matchAll(/--font-size-small: (\d+)px/g), ([, px]) => Number(px));
  const [, query] = /@media (\(.+\)) \{\s*:root \{\s*--font-size-small/.exec(theme)!;
  return [
    { em: usual, media: `not ${query}` },
    { em: large, media: query },
  ];
}

function withConsole<T>(lab: Lab, screen: Screen, look: (window: HTMLElement, pane: Element) => T): T {
  setScreen(screen);
  const element = document.createElement('div');
  const errors: unknown[] = [];
  const root = createRoot(element, { onCaughtError: (error) => errors.push(error) });
  flushSync(() => root.render(<App lab={lab} />));
  if (errors.length > 0) throw errors[0];
  const pane = element.querySelector('.map-pane');
  if (!pane) throw new Error(`The still has no picture, but: ${element.textContent}`);
  const seen = look(element, pane);
  root.unmount();
  return seen;
}

holdParts(never());
const lab = await firstLab();
const sheet = createSheet();

const pictures = withConsole(lab, SCREENS.at(-1)!, (_, pane) =>
  textSizes(workerData as string).flatMap(({ em, media }, i) =>
    fluidPictures(ROOMS[i], (w, h) => {
      flushSync(() => setRoom({ w, h, em }));
      return pane.innerHTML;
    }).map((picture) => ({ ...picture, media })),
  ),
).map((picture, i) => {
  // Where the rooms of two pictures overlap, the later one wins.
  const shown = `#still [data-picture]{display:none}#still [data-picture="${i}"]{display:block}`;
  sheet.add(`@media ${picture.media}{@container still ${roomsOf(picture)}{${shown}}}`);
  const html = sheet.withoutStyles(stillOf(picture.html).innerHTML, (_, nth) => picture.styles[nth]);
  return `<div data-picture="${i}" hidden>${html}</div>`;
});

const frames = SCREENS.map((screen) =>
  withConsole(lab, screen, (window): Frame => ({ html: window.innerHTML, answers: [...asked] })),
);
const html = joinFrames(frames, pictures.join(''), sheet);
parentPort!.postMessage({ html, css: sheet.css() } satisfies Still);
