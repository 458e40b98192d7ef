/** The datacenter of a lesson: as it is, changed, or on another version. */
import { readFileSync } from 'node:fs';
import type { ClusterOs } from '../../../simulation/domain/versions/cluster-os.ts';
import type { LessonId } from '../../model/course.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { fileOn, type LessonFile } from '../versions.ts';

export type { LessonFile };
export type Change = (file: LessonFile) => unknown;

/** `change` edits the file after it was moved to the version `os`. */
export const datacenterOf = (id: LessonId, os?: ClusterOs, change?: Change): Scenario => {
  const written = JSON.parse(readFileSync(`public/lessons/${id}.json`, 'utf8')) as LessonFile;
  const file = os ? fileOn(written, os) : written;
  change?.(file);
  const read = parseScenario(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
};
