/** Histories in which an ending must not guess: its bar has only what was recorded, and its band only what is so. */
import { expect, it } from 'vitest';
import type { Fault } from '../../simulation/domain/faults.ts';
import { MINUTE, SECOND } from '../../simulation/domain/units.ts';
import { answer } from '../../simulation/engine/answers/queries.ts';
import type { Engine } from '../../simulation/engine/engine.ts';
import { accepted, hostNamed, vmNamed } from '../../simulation/engine/testing/run.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { checkWayBack } from '../sweep/checks/way-back.ts';
import { unrecordedParts } from './bar-records.ts';
import { openSample } from './film-cases.ts';

const inject = (engine: Engine, fault: Fault) => accepted(engine, 'injectFault', { fault });
const wait = (engine: Engine, ms: number) => engine.runUntil(engine.world.now + ms);

/** Plays the film of the last action, or of all since an instant, to its end. */
const endOf = (engine: Engine, since?: number) => {
  const film = answer(engine, 'film', since === undefined ? {} : { since })!;
  expect(unrecordedParts(engine, film)).toEqual([]);
  const first = consoleOf(engine).overviewHeadline(film);
  engine.runUntil(Math.max(engine.world.now, film.to + SECOND));
  const { tone, sentence, detail, ending } = consoleOf(engine).overviewHeadline(film);
  const labels = ending?.parts.map(({ label }) => label);
  return { film, first, tone, text: `${sentence} ${detail}`, labels };
};

const afterWayBack = (engine: Engine) => {
  const since = engine.world.now;
  checkWayBack(engine);
  return endOf(engine, since);
};

const fill = (engine: Engine) => {
  const { id } = Object.values(engine.world.luns).find(({ name }) => name === 'LUN-APP01')!;
  inject(engine, { kind: 'lunFill', lun: id, freeMB: 0 });
};

it.each<[string, string, (engine: Engine) => unknown, RegExp]>([
  ['reference', 'a disk is filled', fill, /LUN-APP01 is full/],
  [
    'two-sites',
    'a node is isolated',
    (it) => inject(it, { kind: 'partition', host: hostNamed(it, 'HV-B1') }),
    /HV-B1/,
  ],
  [
    'replica',
    'the site of the replicas is lost',
    (it) => inject(it, { kind: 'siteLoss', site: 'site:2' }),
    /Site B/,
  ],
])(
  'given %s, when %s, then nothing is finished, and the band states the result',
  (sample, _, act, result) => {
    const engine = openSample(sample);
    act(engine);
    const { first, tone, text, labels } = endOf(engine);
    expect([first.promise, labels, tone]).toEqual([undefined, undefined, 'warning']);
    expect(text).toMatch(result);
  },
);

it('given nodes that keep trying to join, when another is evacuated, then the bar has its moves', () => {
  const engine = openSample('four-in-two-sites');
  inject(engine, { kind: 'siteLinkLoss', siteLink: 'siteLink:1' });
  wait(engine, 45 * SECOND);
  accepted(engine, 'evacuateNode', { host: hostNamed(engine, 'HV-A2') });
  expect(endOf(engine)).toMatchObject({ labels: ['Move 6 machines'], tone: 'warning' });
});

it('given a site that has taken over, when it fails back, then that is not compared as a migration', () => {
  const engine = openSample('four-in-two-sites');
  inject(engine, { kind: 'siteLoss', site: 'site:1' });
  wait(engine, 10 * MINUTE);
  const { film, labels } = afterWayBack(engine);
  expect(labels).toContain('Fail over storage');
  expect(film.ending!.ways).toBeNull();
});

it('given a pool with a node away, when a second leaves its volumes on their last copy, then the ending is amber', () => {
  const engine = openSample('hyperconverged');
  const [second, third] = ['HVNODE02', 'HVNODE03'].map((name) => hostNamed(engine, name));
  accepted(engine, 'evacuateNode', { host: second });
  wait(engine, 20 * MINUTE);
  accepted(engine, 'shutDownHost', { host: third });
  expect(endOf(engine)).toMatchObject({
    tone: 'warning',
    text: expect.stringMatching(/^Finished after .* last copy/),
  });
});

it('given a host and then the array down, then the wait for the administrator stands between two restarts', () => {
  const engine = openSample('reference');
  inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, 'HVNODE01') });
  wait(engine, 30 * SECOND);
  inject(engine, { kind: 'arrayDown', array: 'array:1' });
  wait(engine, 5 * MINUTE);
  const labels = afterWayBack(engine).labels!;
  expect(labels.lastIndexOf('Restart')).toBeGreaterThan(labels.indexOf('Wait for you'));
});

it('given ransomware, when a backup runs before the restore, then it is no part of the bar', () => {
  const engine = openSample('two-sites');
  const vm = vmNamed(engine, 'VM-FS01');
  inject(engine, { kind: 'dataEncrypted', vm });
  wait(engine, MINUTE);
  accepted(engine, 'backUpVm', { vm });
  engine.runUntil(answer(engine, 'film', {})!.to + SECOND);
  expect(afterWayBack(engine).labels).toEqual([
    'Wait for you',
    'Copy its files from the backup server',
    'Restart',
  ]);
});

it('given an update that goes on, when a short action ends, then the band does not call it finished', () => {
  const [alone, engine] = [openSample('three-nodes'), openSample('three-nodes')];
  const reset = (it: Engine) => accepted(it, 'resetVm', { vm: vmNamed(it, 'VM-DC02') });
  reset(alone);
  expect(endOf(alone).labels).toEqual(['Restart']);
  accepted(engine, 'updateCluster', { cluster: 'cluster:1', updates: 'next', afterward: 'spread' });
  wait(engine, 5 * MINUTE);
  reset(engine);
  expect(endOf(engine).film.ending).toBeNull();
});

it('given a failover that leaves a node to spare, then it and the quick migration after it end green', () => {
  const engine = openSample('reference');
  inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, 'HVNODE02') });
  expect(endOf(engine)).toMatchObject({
    tone: 'good',
    labels: ['Detect', 'Restart', 'Reconnect to Order database'],
  });
  const vm = vmNamed(engine, 'VM-SQL01');
  const to = (['host:1', 'host:3'] as const).find((it) => it !== engine.world.vms[vm].lastHost)!;
  accepted(engine, 'quickMigrate', { vm, to });
  const { tone, film } = endOf(engine);
  expect([tone, film.ending!.ways?.taken]).toEqual(['good', 'quick']);
});

it('given a bar with parts swapped, or with time moved between them, then the check finds it', () => {
  const engine = openSample('reference');
  inject(engine, { kind: 'nodePowerLoss', host: hostNamed(engine, 'HVNODE02') });
  const { film } = endOf(engine);
  const [detect, restart, reconnect] = film.ending!.parts;
  const wrongIn = (parts: (typeof detect)[]) =>
    unrecordedParts(engine, { ...film, ending: { ...film.ending!, parts } });
  expect(wrongIn([restart, detect, reconnect])).not.toEqual([]);
  expect(
    wrongIn([{ ...detect, ms: detect.ms + 5_000 }, { ...restart, ms: restart.ms - 5_000 }, reconnect]),
  ).not.toEqual([]);
});
