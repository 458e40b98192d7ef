/** The drills that come with the app, for tests. */
import { readFileSync } from 'node:fs';
import type { Drill } from '../../../domain/learn/drill.ts';
import { readDrill } from '../read.ts';

export const drillJson = (id: string): object =>
  JSON.parse(readFileSync(`${import.meta.dirname}/../../../../public/drills/${id}.json`, 'utf8')) as object;

export const drillFrom = (file: unknown): Drill => {
  const read = readDrill(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.drill;
};

export const bundledDrill = (id: string): Drill => drillFrom(drillJson(id));
