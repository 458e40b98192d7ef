/** Loads drills for tests. */
import { readFileSync } from 'node:fs';
import type { Drill } from '../../../simulation/domain/exercise/drill.ts';
import { readDrill } from '../read.ts';

const jsonAt = (path: string): object =>
  JSON.parse(readFileSync(`${import.meta.dirname}/${path}.json`, 'utf8')) as object;

export const drillJson = (id: string): object => jsonAt(`../../../../public/drills/${id}`);

type FixedDrillId = 'empty-a-host' | 'sql-is-unreachable' | 'the-other-room-is-silent';

/** A drill that exists only for tests, which can therefore rely on its details. All of its checks are optional. */
export const fixedDrillJson = (id: FixedDrillId): object => jsonAt(`fixed/${id}`);

export const drillFrom = (file: unknown): Drill => {
  const read = readDrill(file);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.drill;
};

export const bundledDrill = (id: string): Drill => drillFrom(drillJson(id));

export const fixedDrill = (id: FixedDrillId): Drill => drillFrom(fixedDrillJson(id));
