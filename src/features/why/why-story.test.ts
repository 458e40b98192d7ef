import { expect, it } from 'vitest';
import type { Fault } from '../../domain/faults.ts';
import { factSentence } from '../../domain/outages/fact-text.ts';
import { MINUTE, SECOND } from '../../domain/units.ts';
import { answer } from '../../engine/answers/queries.ts';
import { nameIn } from '../../engine/checks/names.ts';
import { accepted, hostNamed, vmNamed } from '../../engine/testing/run.ts';
import { openDatacenter } from '../../explain/testing/datacenter.ts';
import { whyStory } from './why-story.ts';

type OfHost = 'nodePowerLoss' | 'partition' | 'blueScreen';
type OnHost = 'shutDownHost' | 'evictNode' | 'evacuateNode';

const opened = (name: Parameters<typeof openDatacenter>[0]) => {
  const { engine, after, inject } = openDatacenter(name);
  const fault = (one: Fault, ms: number) => {
    inject(one);
    after(ms);
  };
  after(MINUTE);
  return {
    engine,
    after,
    fault,
    hit: (kind: OfHost, host: string, ms: number) => fault({ kind, host: hostNamed(engine, host) }, ms),
    act: (kind: OnHost, host: string, ms: number) => {
      accepted(engine, kind, { host: hostNamed(engine, host) });
      after(ms);
    },
    repair: (ms: number) => {
      accepted(engine, 'healFault', { fault: Object.values(engine.world.faults)[0].id });
      after(ms);
    },
    causes: (vm: string) =>
      answer(engine, 'outages', { vm: vmNamed(engine, vm) }).outages.map(({ cause }) => cause),
    story: (vm: string) => {
      const why = answer(engine, 'why', { vm: vmNamed(engine, vm) })!;
      const { down, next } = whyStory({ ...why, outage: why.outage! });
      const [before, then] = [down, next].map((facts) =>
        facts.map((fact) => factSentence(fact, nameIn(engine.world))).join('\n'),
      );
      return { down: before, next: then };
    },
  };
};

it('given an eviction whose host crashes, then the story begins with the eviction', () => {
  const { act, hit, story } = opened('three-nodes');
  act('evictNode', 'HVNODE01', 45 * SECOND);
  hit('blueScreen', 'HVNODE01', 5 * MINUTE);
  const { down, next } = story('VM-EX01');
  expect(down).toMatch(/^Evict node: HVNODE01.*is being saved.*Stop error/s);
  expect(next).toMatch(/^HVNODE01 missed a heartbeat.*took over VM-EX01/s);
  expect(next).not.toContain('is now owned');
});

it('given two power losses that cost quorum together, then both took a machine on the third node down', () => {
  const { hit, story } = opened('r2-shared-volumes');
  hit('nodePowerLoss', 'R2NODE01', 45 * SECOND);
  hit('nodePowerLoss', 'R2NODE03', MINUTE);
  expect(story('R2-EX01').down).toMatch(/R2NODE01: Node power loss.*R2NODE03: Node power loss/s);
});

it('given a node that is cut off, then the story says that the other one kept quorum', () => {
  const { hit, story } = opened('cloud-witness');
  hit('partition', 'HVNODE02', 100 * SECOND);
  expect(story('VM-DC02').down).toMatch(/HVNODE01 kept quorum: 2 of 3 votes.*HVNODE02 lost quorum/s);
});

it('given a lost site, then a machine waits for its own resiliency period', () => {
  const { fault, story } = opened('four-in-two-sites');
  fault({ kind: 'siteLoss', site: 'site:1' }, 10 * MINUTE);
  const { next } = story('VM-EX01');
  expect(next).toContain('The resiliency period of VM-EX01 ended');
  expect(next).not.toContain('VM-DC01');
});

it('given an evacuation whose target is paused, then the story has that, and no other machine', () => {
  const { act, story } = opened('two-sites');
  act('evacuateNode', 'HV-A1', 45 * SECOND);
  act('evacuateNode', 'HV-A2', MINUTE);
  const { down, next } = story('VM-EX01');
  expect(down).not.toContain('DC01');
  expect(next).toMatch(/HV-A2 was paused.*Quick migration of VM-EX01 failed/s);
});

it('given a power cut, then the story has the boot of the own host, and not the repair of an unused LUN', () => {
  const { engine, fault, repair, story } = opened('r2-shared-volumes');
  const lun = Object.values(engine.world.luns).find(({ name }) => name === 'Spare')!.id;
  fault({ kind: 'lunFill', lun, freeMB: 100 }, SECOND);
  fault({ kind: 'sitePowerLoss' }, MINUTE);
  repair(MINUTE);
  repair(20 * MINUTE);
  const { next } = story('R2-EX01');
  expect(next).toContain('R2NODE02 booted');
  expect(next).not.toContain('Spare');
});

it('given a shutdown that waits for a regroup and then costs quorum, then the causes name it', () => {
  const { hit, act, causes } = opened('fuel-company');
  hit('nodePowerLoss', 'HVNODE02', 45 * SECOND);
  hit('partition', 'HVNODE01', 10 * SECOND);
  act('shutDownHost', 'HVNODE03', 7 * MINUTE);
  expect(causes('VM-TANK01').at(-1)).toBe('The shutdown of HVNODE03');
  expect(causes('VM-CARD02').at(-1)).toBe('HVNODE01 was cut off from the other nodes');
  for (const vm of ['VM-EXMB01', 'VM-DC01', 'VM-EXCAS01'])
    for (const host of ['HVNODE01', 'HVNODE02', 'HVNODE03']) expect(causes(vm)[0]).toContain(host);
});

it('given a machine that is saved while it boots, then its cause names that', () => {
  const { engine, hit, after, causes } = opened('fuel-company');
  hit('nodePowerLoss', 'HVNODE03', 100 * SECOND);
  accepted(engine, 'saveVm', { vm: vmNamed(engine, 'VM-SP01') });
  after(MINUTE);
  expect(causes('VM-SP01')).toEqual(['HVNODE03 lost power. Later, the saving of VM-SP01 began.']);
});

it('given a failover to a node that is lost before the machine starts, then its cause names both', () => {
  const { hit, causes } = opened('fuel-company');
  hit('blueScreen', 'HVNODE02', 10 * SECOND);
  hit('nodePowerLoss', 'HVNODE01', 5 * MINUTE);
  expect(causes('VM-TS03')).toEqual(['HVNODE02 crashed with a stop error. Later, HVNODE01 lost power.']);
});
