/** Samples of the files that released versions wrote. Every later version must open them; `keep-release.ts` writes them. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { RELEASED } from '../../src/worker/testing/released.ts';

type Copies = {
  /** The text of each datacenter file by its path: those in `public/datacenters`, and the cases in `scenarios`. */
  datacenters: Record<string, string>;
  /** The texts of the two files of each story, by its id. */
  stories: Record<string, { story: string; datacenter: string }>;
  /** The text of each drill by its file. */
  drills: Record<string, string>;
  /** The texts of the two files that a learner saves. */
  'learner-files': { result: string; progress: string };
  /** The texts of a trainer's agenda, and of the file that a learner hands in for it. */
  'class-files': { agenda: string; handIn: string };
  /** The content of a shared HTML file of each kind, in Base64. */
  'shared-contents': Record<string, string>;
};

const fileOf = (release: string, name: keyof Copies): URL => new URL(`${release}/${name}.json.gz`, RELEASED);

/** The releases that have this copy: an early one had no stories, for example. */
export const releasesWith = (name: keyof Copies): string[] =>
  readdirSync(RELEASED).filter((release) => existsSync(fileOf(release, name)));

export const readCopy = <N extends keyof Copies>(release: string, name: N): Copies[N] =>
  JSON.parse(gunzipSync(readFileSync(fileOf(release, name))).toString()) as Copies[N];

export const writeCopy = <N extends keyof Copies>(release: string, name: N, content: Copies[N]): void =>
  writeFileSync(fileOf(release, name), gzipSync(JSON.stringify(content), { level: 9 }));
