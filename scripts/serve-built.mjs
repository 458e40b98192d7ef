/** Builds when the sources are newer than the last build, then serves it on the first free port. */
import { pathToRead } from '../src/lab/typed-path.mjs';
import { serveLab } from './serve-lab.mjs';
import { build, buildIsStale } from './toolchain.mjs';

if (buildIsStale()) {
  const code = await build();
  if (code !== 0) process.exit(code);
}

process.exitCode = await serveLab(process.argv.slice(2), pathToRead);
