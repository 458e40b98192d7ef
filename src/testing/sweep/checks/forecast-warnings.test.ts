/** The warnings of dialogs in known cases, and that their check notices a missing or an invented one. */
import { expect, it } from 'vitest';
import type { WithWarnings } from '../../../simulation/domain/forecasts/forecast.ts';
import { DEFAULT_UPDATE } from '../../../simulation/domain/hosts/updates.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { warningsIn } from '../../../simulation/engine/answers/diagnosis/warnings/warnings.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { productDatacenter } from '../../datacenters/product-datacenters.ts';
import { comparedWarnings, formOf } from './forecast-warnings.ts';
import { take, withoutChance } from './forecasts.ts';

const RESTART = { action: 'restartHost', host: 'host:2' } as const;

const opened = (name: string) => withoutChance(createEngine(productDatacenter(name)));
const kindsOf = ({ warnings = [] }: WithWarnings) => warnings.map(({ kind }) => kind);

const withStaleServer = () => {
  const engine = opened('hyperconverged');
  take(engine, { ...RESTART, host: 'host:1' });
  engine.runUntil(400 * SECOND);
  return engine;
};

it('given a stale server, when another is restarted, then the last copy and the wait come first, and the times are true', () => {
  const engine = withStaleServer();
  const [worst, wait] = answer(engine, 'actionForecast', RESTART).warnings!;
  expect([worst, wait]).toMatchObject([
    { kind: 'pool/lastCopy' },
    { kind: 'pool/stale', about: ['host:1'], isPresent: true },
  ]);
  const from = engine.world.now + worst.afterMs!;
  take(engine, RESTART);
  const shown = [from - SECOND, from, from + worst.forMs! - SECOND, from + worst.forMs!].map((at) => {
    engine.runUntil(at);
    return warningsIn(engine.world).some((one) => one.kind === 'pool' && one.why === 'lastCopy');
  });
  expect(shown).toEqual([false, true, true, false]);
});

it('given a warning that is there anyway, or only the normal steps of a restart, then a dialog has no warning', () => {
  const moves = [{ vm: 'vm:2', to: 'host:4' }] as const;
  expect(kindsOf(answer(withStaleServer(), 'migrationForecast', { way: 'live', moves }))).toEqual([]);
  expect(kindsOf(answer(opened('reference'), 'actionForecast', RESTART))).toEqual([]);
});

it('given an update of four servers, then what each turn repeats is reported once', () => {
  const predicted = answer(opened('hyperconverged'), 'updateForecast', {
    cluster: 'cluster:1',
    ...DEFAULT_UPDATE,
  });
  expect(kindsOf(predicted)).toEqual(['pool/degraded', 'pool/stale']);
  expect(predicted.warnings![1].about).toHaveLength(4);
});

it('given a dialog with the warnings of another state, then the check finds what is missing or made up', () => {
  const engines = [withStaleServer(), opened('hyperconverged')];
  const [stale, healthy] = engines.map((engine) => formOf(engine, RESTART));
  expect(comparedWarnings(engines[0], stale)).toEqual([]);
  expect(comparedWarnings(engines[0], healthy)![0]).toMatch(/lacks a warning.*lastCopy/);
  expect(comparedWarnings(engines[1], stale)![0]).toMatch(/makes up a warning.*lastCopy/);
});
