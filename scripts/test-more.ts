/** `npm run test:more`: what `npm test` leaves out. `npm run test:more -- unit` takes only the parts that are named. */
import { BUILD, MORE } from './steps/steps.ts';
import { takeSteps } from './steps/take.ts';
import { buildIsStale, ensureBrowser } from './toolchain.mjs';

const named = process.argv.slice(2);
const parts = named.length > 0 ? named : Object.keys(MORE);
const unknown = parts.find((part) => !Object.hasOwn(MORE, part));
if (unknown !== undefined) {
  console.error(`There is no part "${unknown}". Name one of: ${Object.keys(MORE).join(', ')}.`);
  process.exit(2);
}

const needsApp = parts.includes('browser');
if (needsApp) await ensureBrowser();
await takeSteps({
  together: [],
  afterward: [...(needsApp && buildIsStale() ? [BUILD] : []), ...parts.flatMap((part) => MORE[part])],
});
