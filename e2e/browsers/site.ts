/** Serves a copy of dist as a static host would, from a deep folder, with the probe in its page. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { serve } from '../../scripts/serve.mjs';

const BASE = '/deep/lab/';

export const serveSite = async (dir: string, port: number) => {
  cpSync(new URL('../../dist', import.meta.url), dir, { recursive: true });
  cpSync(new URL('probe.js', import.meta.url), join(dir, 'probe.js'));
  const page = join(dir, 'index.html');
  writeFileSync(
    page,
    readFileSync(page, 'utf8').replace('<script', '<script src="probe.js"></script><script'),
  );
  const { server } = await serve({ host: '127.0.0.1', port, base: BASE, dir });
  // On a busy computer, a request could be on its way while an idle connection is closed.
  server.keepAliveTimeout = 0;
  return {
    address: `http://127.0.0.1:${port}${BASE}`,
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
};
