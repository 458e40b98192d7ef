/** All that takes time in making drills and checking results. It runs in a worker if the browser supports that. */
import { nightFile } from '../drill/on-call/night.ts';
import { readBlob } from '../files/file-bytes.ts';
import { contentOfLink } from '../files/link-text.ts';
import { checkResults, drillOfResult } from './check-results.ts';
import { neutralDrill, neutralResult } from './neutral-drill.ts';
import { proposeChecks, proposeSigns } from './propose.ts';
import { drillIn, receive } from './received.ts';
import { record } from './record.ts';
import { writeResult } from './result-file.ts';
import { tryDraft } from './try-draft.ts';

const JOBS = {
  record,
  proposeChecks,
  proposeSigns,
  tryDraft,
  writeResult,
  readDrill: async (bytes: Blob) => drillIn(await readBlob(bytes)),
  readLink: async (hash: string) => drillIn(await contentOfLink(hash)),
  receive: (files: readonly Blob[]) => Promise.all(files.map(receive)),
  checkResults,
  drillOfResult,
  nightFile,
  neutralDrill,
  neutralResult,
};

export type Jobs = typeof JOBS;
export type TrainerQuestion = { job: keyof Jobs; args: unknown[] };

export const answer = async ({ job, args }: TrainerQuestion): Promise<unknown> =>
  Reflect.apply(JOBS[job], null, args);
