/** VMware beside Hyper-V in the sample datacenter. Expected figures follow from the rules, not from a run. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { eventText } from '../../../domain/outages/event-text.ts';
import { windowsEventIdsText } from '../../../domain/events.ts';
import type { Scenario } from '../../../domain/scenario.ts';
import { brokenShare } from '../../../domain/services/sessions.ts';
import { MINUTE, SECOND } from '../../../domain/units.ts';
import { parseScenario } from '../../../scenario/parse.ts';
import { toFile } from '../../../scenario/to-file.ts';
import { createEngine, type Engine } from '../../engine.ts';
import { allEvents } from '../../kernel/history.ts';
import { openDesign } from '../../business/figures/open-design.ts';
import { nameIn } from '../../checks/names.ts';
import { ratings } from '../placement/ratings.ts';
import { accepted, hostNamed, kill, vmNamed } from '../../testing/run.ts';
import { validate } from '../validation/report.ts';

const read = parseScenario(JSON.parse(readFileSync('public/datacenters/vmware-beside-hyper-v.json', 'utf8')));
if (!read.ok) throw new Error(read.problems[0].reason);
const { scenario: sample } = read;

const opened = (change: (scenario: Scenario) => void = () => {}): Engine => {
  const scenario = structuredClone({ ...sample, timing: { ...sample.timing, jitter: false } });
  change(scenario);
  const engine = createEngine(scenario);
  engine.runUntil(10 * SECOND);
  return engine;
};

const ratingOf = (engine: Engine, vm: string, host: string) =>
  ratings(engine.world, { vms: [vmNamed(engine, vm)], among: 'datacenter' }).items.find(
    (it) => it.host === hostNamed(engine, host),
  )!;

const supportIn = ({ world }: Engine) =>
  validate(world, 'cluster:1')!.tests.find(({ name }) => name === 'Support of applications')!;

describe('a datacenter with Hyper-V and ESX', () => {
  it.each([
    ['ESX-SQL', 'HVNODE01'],
    ['HV-SQL', 'ESX01'],
  ])('given %s, when %s is rated, then it has zero stars and says "Convert it first"', (vm, host) => {
    const { stars, reasons } = ratingOf(opened(), vm, host);
    expect(stars).toBe(0);
    expect(reasons).toEqual([
      { kind: 'hypervisor', blocks: true, text: expect.stringContaining('Convert it first') },
    ]);
  });

  it('given another ESX host with room, when it is rated, then it has stars', () => {
    expect(ratingOf(opened(), 'ESX-SQL', 'ESX01').stars).toBeGreaterThanOrEqual(3);
  });

  it.each([
    [1, 21],
    [2, 31],
    [4, 53],
    [8, 96],
  ])(
    'given %i GB, when it moves with VMotion, then the job takes %i s and no session breaks',
    (gigabytes, seconds) => {
      const engine = opened(
        ({ vms }) => void (vms.find(({ name }) => name === 'ESX-SQL')!.ramMB = gigabytes * 1_024),
      );
      const vm = vmNamed(engine, 'ESX-SQL');
      const { job } = accepted(engine, 'vmotion', { vm, to: hostNamed(engine, 'ESX01') });
      engine.runUntil(5 * MINUTE);
      const { startedAt, endedAt } = engine.world.jobs[job];
      expect(Math.abs(endedAt! - startedAt - seconds * SECOND)).toBeLessThan(SECOND);
      const [{ from, to, memory }] = engine.world.vms[vm].pastOutages;
      expect(to! - from).toBeLessThan(SECOND);
      expect([memory, brokenShare('sql', to! - from)]).toEqual([undefined, 0]);
    },
  );

  it('given VMware HA, when a host loses power, then its web server is back after about 102 s, with all sessions lost', () => {
    const engine = opened();
    kill(engine, 'ESX01');
    engine.runUntil(5 * MINUTE);
    const [{ from, to, memory }] = engine.world.vms[vmNamed(engine, 'ESX-WEB')].pastOutages;
    expect(Math.abs(to! - from - 102 * SECOND)).toBeLessThan(10.2 * SECOND);
    expect(memory).toBe('lost');
    const facts = allEvents(engine.world.history);
    expect(facts.map(windowsEventIdsText).join('')).toBe('');
    expect(facts.map((event) => eventText(event, nameIn(engine.world))).join()).not.toMatch(
      /quorum|vote|cluster service/,
    );
  });

  it('given ESX 3.5, when the cluster is validated, then it warns, and after Update 2 it does not', () => {
    expect(supportIn(opened())).toMatchObject({
      result: 'Warning',
      findings: [{ text: expect.stringMatching(/^ESX03 .* not validated by SVVP\. .* ESX-MAIL/) }],
    });
    const updated = opened(({ hosts }) => void (hosts.at(-1)!.esx!.version = '3.5U2'));
    expect(supportIn(updated)).toMatchObject({ result: 'Success', findings: [] });
  });

  it('given a VMware cluster, when its design is priced, then VMware HA counts as a restart', () => {
    const pools = openDesign(opened().world).pools.map(({ hosts, restarted }) => [
      hosts.length,
      restarted.length,
    ]);
    expect(pools).toEqual([
      [2, 4],
      [2, 4],
      [1, 0],
    ]);
  });

  it('given the sample, when it is saved and opened, then it is the same', () => {
    expect(parseScenario(toFile(sample))).toEqual(read);
  });
});
