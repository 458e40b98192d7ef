/** WebKitGTK over WebDriver. It has the engine of Safari, and needs a display, which xvfb-run provides. */
import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PNG } from 'pngjs';
import { answered, NO_PROXY, startIn, stop, WINDOW, type Launch } from './browser.ts';

/** Height of the toolbar of WebKitGTK's own small browser. */
const TOOLBAR = 38;

const proxy = `${NO_PROXY.host}:${NO_PROXY.port}`;
const CAPABILITIES = {
  proxy: { proxyType: 'manual', httpProxy: proxy, sslProxy: proxy, noProxy: ['127.0.0.1'] },
  timeouts: { script: 120_000 },
};

/** Reads the file in which the virtual display keeps its pixels. The driver's own screenshot often never answers. */
const displayAsPng = (): Buffer => {
  const xwd = readFileSync(join(process.env.E2E_DISPLAY_FOLDER!, 'Xvfb_screen0'));
  const picture = new PNG({ width: xwd.readUInt32BE(16), height: xwd.readUInt32BE(20) });
  // The file ends with the pixels, as blue, green, red and an unused byte.
  const pixels = xwd.subarray(-picture.data.length);
  for (let at = 0; at < pixels.length; at += 4)
    picture.data.writeUInt32BE(((pixels.readUInt32LE(at) << 8) | 0xff) >>> 0, at);
  return PNG.sync.write(picture, { filterType: 0, deflateLevel: 1 });
};

export const launchWebKit: Launch = async ({ home, port }) => {
  const driver = startIn(home, ['WebKitWebDriver', '--host=127.0.0.1', `--port=${port}`], {
    // A virtual display has no graphics card, and an emulated one is slow.
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    GDK_BACKEND: 'x11',
  });
  driver.stderr!.resume();

  const send = async <T = void>(method: string, path: string, body?: object): Promise<T> => {
    const response = await answered(
      path,
      fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) }),
    );
    const { value } = (await response.json()) as { value: T };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  };

  // The driver does not say when it listens.
  await expect.poll(() => send('GET', '/status').catch(String)).toMatchObject({ ready: true });
  const { sessionId } = await send<{ sessionId: string }>('POST', '/session', {
    capabilities: { alwaysMatch: CAPABILITIES },
  });
  const session = `/session/${sessionId}`;
  await send('POST', `${session}/window/rect`, { ...WINDOW, height: WINDOW.height + TOOLBAR });
  return {
    go: (url) => send('POST', `${session}/url`, { url }),
    evaluate: (expression) =>
      send('POST', `${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    perform: (input) => send('POST', `${session}/actions`, { actions: [input] }),
    screenshot: async () => displayAsPng(),
    close: async () => {
      try {
        await send('DELETE', session);
      } finally {
        await stop(driver);
      }
    },
  };
};
