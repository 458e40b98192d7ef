/** Reads the datacenters that released versions stored. */
import { readdirSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { fromJson, type Released } from './stored-database.ts';

export const RELEASED = new URL('../../../released/', import.meta.url);

/** The paths of all samples, below `released/`. */
export const storedSamples = (): string[] =>
  readdirSync(RELEASED, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /\/stored\/.*\.json\.gz$/.test(path))
    .toSorted();

export const readReleased = (path: string): Released =>
  fromJson(gunzipSync(readFileSync(new URL(path, RELEASED))).toString()) as Released;
