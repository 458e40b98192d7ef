/** Serves the built app on the first free port and prints its address: the end of `npm start`, and `failover-lab`. */
import { resolve } from 'node:path';
import { readOptions, serve } from './serve.mjs';

const HERE = ['127.0.0.1', '::1', '0.0.0.0', '::', 'localhost'];

/** Where a browser on this machine finds the server. One that listens on all addresses is found as localhost, too. */
export function addressOf({ host, port, base }) {
  const name = HERE.includes(host) ? 'localhost' : host.includes(':') ? `[${host}]` : host;
  return `http://${name}:${port}${base}`;
}

/** Why the server is not on the port that was wanted, and what that means for stored datacenters. */
function otherPortRemark(wanted, refused) {
  const isTaken = refused === 'EADDRINUSE';
  return [
    `Port ${wanted.port} is ${isTaken ? 'in use by another program' : 'reserved by the system'}, so another port is used.`,
    `Browsers store datacenters by address: those stored at ${addressOf(wanted)} are not shown here.`,
    isTaken
      ? `To see them, open that address if Failover Lab is already running there. Otherwise, stop the other program and start again.`
      : 'To move them, open that address, which the browser may have a copy of, and save them as files.',
  ].join('\n');
}

/** Returns the exit code: 0 while the server runs, 1 when it cannot listen there, 2 for options that cannot be used. */
export async function serveLab(args, toPath = resolve) {
  let options;
  try {
    options = readOptions(args, toPath);
  } catch (error) {
    console.error(error.message);
    return 2;
  }
  try {
    const { port, refused } = await serve({ ...options, tries: 20 });
    console.log(`Failover Lab is running at ${addressOf({ ...options, port })}`);
    // Not on standard output, where programs read the address.
    if (refused !== null) console.error(otherPortRemark(options, refused));
    return 0;
  } catch (error) {
    console.error(`Cannot serve at ${addressOf(options)} or the next ports: ${error.message}`);
    console.error('Choose another --port or --host.');
    return 1;
  }
}
