/**
 * The app's own server, but every script and style sheet arrives `E2E_CHUNK_DELAY` milliseconds late, as on a slow network.
 * It takes the options of scripts/serve.mjs.
 */
import type { RequestListener } from 'node:http';
import { readOptions, serve } from '../scripts/serve.mjs';

const delayMs = Number(process.env.E2E_CHUNK_DELAY);
if (!(delayMs >= 0))
  throw new Error(`E2E_CHUNK_DELAY is ${process.env.E2E_CHUNK_DELAY}: enter milliseconds, such as 500.`);

const { server } = await serve(readOptions(process.argv.slice(2)));
const [answer] = server.listeners('request') as RequestListener[];
server.removeAllListeners('request').on('request', (request, response) => {
  if (request.url?.includes('/assets/')) setTimeout(answer, delayMs, request, response);
  else answer(request, response);
});
