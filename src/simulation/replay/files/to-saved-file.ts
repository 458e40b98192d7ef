/** Writes a saved datacenter. Unlike reading one, that needs no engine, which the page would otherwise load for Risks. */
import type { Scenario } from '../../domain/scenario.ts';
import type { Saved } from '../../protocol/saved.ts';
import { toFile } from '../../scenario/to-file.ts';

export const SAVED_FORMAT = 'failover-lab/saved-1';

export type SavedFile = { format: string; datacenter: object } & Saved;

export const savedFile = (scenario: Scenario, past: Saved): SavedFile => ({
  format: SAVED_FORMAT,
  datacenter: toFile(scenario),
  ...past,
});
