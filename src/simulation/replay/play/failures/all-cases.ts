/** Plays the cases of one of the six failures, and skips those that cannot differ. */
import type { Play } from '../../../domain/failures/outcome.ts';
import type { FailureKind } from '../../../domain/failures/strike.ts';
import { failuresIn } from './cases.ts';
import { playFailure, type Setting } from './play.ts';

const isHarmless = ({ hit, services }: Play): boolean =>
  hit.length === 0 && services.every(({ downtimeMs }) => downtimeMs === 0);

/** For a datacenter in which nothing can fail in this way. */
const nothingOf = ({ rows }: Setting, failure: FailureKind): Play => ({
  strike: { failure, subject: null },
  services: rows.map(() => ({ downtimeMs: 0, lostWorkMs: 0, waitsFor: 'nothing', lastMachine: null })),
  steps: [],
  hit: [],
  reasons: [],
  withoutCopy: [],
  isDirectoryLost: false,
  unknown: null,
  isAutomatic: true,
  fates: {},
});

/** Yields after each case that it plays. With `playsAll`, it skips none. */
export function* playCases(
  setting: Setting,
  failure: FailureKind,
  playsAll = false,
): Generator<undefined, Play[]> {
  if (setting.rows.length === 0) return [];
  const plays: Play[] = [];
  const harmless = new Map<string | undefined, Play>();
  for (const one of failuresIn(setting.world, failure)) {
    const alike = harmless.get(one.likeness);
    const play = alike ? { ...alike, strike: one.strike } : playFailure(setting, one);
    plays.push(play);
    if (alike) continue;
    if (one.likeness && !playsAll && isHarmless(play)) harmless.set(one.likeness, play);
    yield;
  }
  return plays.length > 0 ? plays : [nothingOf(setting, failure)];
}
