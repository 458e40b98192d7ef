/** What the console says about VMware ESX. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { windowsEventIdsText } from '../../../simulation/domain/events.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { nameIn } from '../../../simulation/engine/checks/names.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { checkDiagnosis } from '../../../testing/sweep/checks/diagnosis.ts';
import { diceOf } from '../../../simulation/engine/testing/dice.ts';
import { ACTION_GENERATORS } from '../../../simulation/engine/testing/random-actions.ts';
import { accepted, hostNamed, inject, kill, vmNamed } from '../../../simulation/engine/testing/run.ts';
import { parseScenario } from '../../../simulation/scenario/parse.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { powerLossText } from '../forecasts/forecast-text.ts';
import { consoleOf } from '../testing/datacenter.ts';
import { consoleTextsOf } from '../../../testing/sweep/checks/sentences.ts';

const read = parseScenario(JSON.parse(readFileSync('public/datacenters/vmware-beside-hyper-v.json', 'utf8')));
if (!read.ok) throw new Error(read.problems[0].reason);
const sample: Scenario = { ...read.scenario, timing: { profile: 'calibrated', jitter: false } };

const WINDOWS_WORDS =
  /quorum|\bvotes?\b|\bnodes?\b|failover cluster|\bthe cluster\b|witness disk|\bevent \d/i;
/** This problem of an array is one for failover clusters only, and says so. */
const OF_ARRAY = /persistent reservations/;

describe('the console on ESX', () => {
  it('given VMware HA, when a host loses power, then forecast, headline and advice follow it step by step', () => {
    const lab = consoleOf(createEngine(sample));
    const [{ world }, host] = [lab.engine, hostNamed(lab.engine, 'ESX01')];
    const forecast = answer(lab.engine, 'actionForecast', { action: 'nodePowerLoss', host });
    expect(powerLossText(forecast, world.hosts[host], nameIn(world))).toMatch(
      /^2 virtual machines .* restart on another host\. VMware HA declares ESX01 failed after 15 s/,
    );
    kill(lab.engine, 'ESX01');
    const headlines = [5, 15, 20].map((seconds) => {
      lab.after(seconds * SECOND);
      return lab.headline().detail;
    });
    expect(headlines).toEqual([
      'ESX01 lost power, and VMware HA is missing heartbeats.',
      'ESX01 lost power, and VMware HA is choosing a host.',
      'ESX01 lost power, and ESX-WEB and ESX-APP are restarting on ESX02.',
    ]);
    lab.after(2 * MINUTE);
    expect(lab.advice(vmNamed(lab.engine, 'ESX-WEB'))).toEqual([
      expect.stringContaining('does not keep it running'),
    ]);
  });

  it('given a dead ESX host after its restarts, then the headline says where they run', () => {
    const lab = consoleOf(createEngine(sample));
    kill(lab.engine, 'ESX01');
    lab.after(5 * MINUTE);
    expect(lab.headline().detail).toBe(
      'ESX01 lost power, and ESX-WEB and ESX-APP restarted on ESX02 without their unsaved work.',
    );
  });

  it('given a host without storage, when its machines are down, then the recovery plan starts them on the other host', () => {
    const engine = createEngine(sample);
    inject(engine, { kind: 'hostStorageLoss', host: hostNamed(engine, 'ESX01') });
    engine.runUntil(2 * MINUTE);
    const { problems, readySteps } = consoleTextsOf(engine);
    expect(problems.join(' ')).toContain('reacts only when the failure of a host stops a machine');
    for (const { name, args } of readySteps.flat()) accepted(engine, name, args);
    engine.runUntil(5 * MINUTE);
    expect(engine.world.vms[vmNamed(engine, 'ESX-WEB')]).toMatchObject({
      outage: null,
      lastHost: hostNamed(engine, 'ESX02'),
    });
  });

  it('given only ESX hosts and random faults, then no text speaks of a Windows cluster, and the diagnosis holds', () => {
    const hosts = sample.hosts.filter(({ esx }) => esx);
    const vms = sample.vms.filter(({ name }) => name.startsWith('ESX'));
    const wrong = Array.from({ length: sampleSize(12, 1_000) }, (_, i) => `esx-${i}`).flatMap((seed) => {
      const dice = diceOf(seed);
      const engine = createEngine({ ...sample, hosts, vms, clusters: [], servers: [] });
      for (
        let accepts = 0;
        accepts < 3;
        engine.runUntil(engine.world.now + dice.pick([0, 5, 20, 100]) * SECOND)
      ) {
        const order = ACTION_GENERATORS[
          dice.pick(['injectFault', 'injectFault', 'vmotion', 'shutDownHost'] as const)
        ](engine, dice);
        if (order && engine.order(order.name, order.args as never).ok) accepts += 1;
      }
      const { lab, headline, problems, explanations, plan } = consoleTextsOf(engine);
      const advice = Object.values(engine.world.vms).flatMap(({ id }) => lab.advice(id));
      const texts = [headline, problems, explanations, plan, advice]
        .flat()
        .filter((text) => WINDOWS_WORDS.test(text) && !OF_ARRAY.test(text));
      const logged = lab.state().events.filter((event) => windowsEventIdsText(event) !== '');
      return [...texts, ...logged.map(({ kind }) => kind), ...checkDiagnosis(engine)].map(
        (it) => `${seed}: ${it}`,
      );
    });
    expect(wrong).toEqual([]);
  });
});
