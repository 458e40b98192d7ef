/** Reads the samples in `released/`, which every version must open. */
import { globSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { fromJson, type Profile, type Released } from '../simulation/worker/testing/stored-database.ts';

export const RELEASED = new URL('../../released/', import.meta.url);

/** Returns `drill-7` for `failover-lab-drill/7`. The format of datacenter files has no such word. */
export const folderOfFormat = (format: string): string =>
  format.replace('failover-lab/', 'datacenter/').replace('failover-lab-', '').replace('/', '-');

/** Returns the paths of the samples in some folders, such as `drill-*`. Throws if there is none. */
export const samplesIn = (folders: string): string[] => {
  const paths = globSync(`${folders}/**/*.gz`, { cwd: RELEASED });
  if (paths.length === 0)
    throw new Error(`released/${folders} has no sample. released/README.md says how to add one.`);
  return paths.map((path) => path.replaceAll('\\', '/')).toSorted();
};

export const sampleText = (path: string): string =>
  gunzipSync(readFileSync(new URL(path, RELEASED))).toString();

/** Reads a sample of `world-*`. */
export const readReleased = (path: string): Released => fromJson(sampleText(path)) as Released;

/** Reads a sample of `profile-*`. */
export const readProfile = (path: string): Profile => fromJson(sampleText(path)) as Profile;
