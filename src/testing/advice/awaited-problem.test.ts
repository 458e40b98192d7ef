/** With several problems at once, the band and *What to do* are about the one that people wait for. */
import { describe, expect, it } from 'vitest';
import { HOUR, MINUTE, SECOND } from '../../domain/units.ts';
import { answer } from '../../engine/answers/queries.ts';
import { createEngine } from '../../engine/engine.ts';
import { accepted } from '../../engine/testing/run.ts';
import { isListed } from '../../features/overview/problems.ts';
import { nameOfIn } from '../../store/name-of.ts';
import { toDoOf } from '../../view-models/problems/to-do.ts';
import { waysOutOf } from '../../view-models/problems/ways.ts';
import { consoleOf, type Opened } from '../../view-models/testing/datacenter.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';

const open = (sample: string): Opened => consoleOf(createEngine(productDatacenter(sample)));

const read = (lab: Opened) => {
  const [way, film] = [answer(lab.engine, 'wayBack', {}), answer(lab.engine, 'film', {})];
  return lab.atOnce(() => {
    const { heading } = toDoOf(lab.state(), lab.troubles().filter(isListed), way);
    return {
      ...lab.overviewHeadline(film),
      heading: heading && `${heading.name} ${heading.text}`,
      note: waysOutOf(way, nameOfIn(lab.state().tables)).at(0)?.note,
    };
  });
};

const saveMachinesOfTenthHost = (lab: Opened) =>
  accepted(lab.engine, 'startMaintenanceMode', { host: 'host:10', machines: 'save' });

describe('machines that were saved on purpose, and a host without power', () => {
  it('given that its machines are back, then the saved ones lead, with their own time', () => {
    const lab = open('twelve-nodes');
    lab.inject({ kind: 'nodePowerLoss', host: 'host:5' });
    lab.after(2 * MINUTE);
    saveMachinesOfTenthHost(lab);
    lab.after(30 * MINUTE);
    expect(read(lab)).toMatchObject({
      sentence: 'Down for 30 min (32 min in all), and waiting for you.',
      detail: '10 machines are saved on purpose.',
      heading: '10 virtual machines are saved',
    });
  });

  it('given that its machines are restarting, then the failover has its own time, and waits for nobody', () => {
    const lab = open('twelve-nodes');
    saveMachinesOfTenthHost(lab);
    lab.after(10 * MINUTE);
    lab.inject({ kind: 'nodePowerLoss', host: 'host:5' });
    lab.after(30 * SECOND);
    expect(read(lab)).toMatchObject({
      sentence: 'Down for 30 s (10 min 30 s in all).',
      detail: expect.stringMatching(/^HVNODE05 lost power/),
      heading: '10 virtual machines are saved',
    });
  });
});

it('given machines that are down for two reasons, then both name the larger, and a long note begins with its price', () => {
  const lab = open('reference');
  lab.inject({ kind: 'hostStorageLoss', host: 'host:4' });
  lab.after(30 * MINUTE);
  lab.inject({ kind: 'lunLost', lun: 'lun:2' });
  lab.after(MINUTE);
  lab.inject({ kind: 'virtualNetworkMissing', host: 'host:2' });
  lab.after(30 * SECOND);
  expect(read(lab)).toMatchObject({
    detail: expect.stringMatching(/^HVNODE02 has no virtual network/),
    heading: '4 virtual machines are running, but users cannot reach them',
    note: expect.stringMatching(/^Moving back makes people wait again/),
  });
});

describe('the ending of a failure', () => {
  it('given an older fault that nobody waits for, then it names its own cause, and is amber', () => {
    const lab = open('vmware-beside-hyper-v');
    lab.inject({ kind: 'dnsDown', server: 'server:1' });
    lab.after(HOUR);
    lab.inject({ kind: 'partition', host: 'host:2' });
    lab.after(10 * MINUTE);
    expect(read(lab)).toMatchObject({
      tone: 'warning',
      detail: expect.stringMatching(/^HVNODE02 was cut off/),
    });
  });

  it.each([
    [true, 'warning'],
    [false, 'good'],
  ])('given that another node is paused (%s), then its tone is %s', (isPaused, tone) => {
    const lab = open('reference');
    if (isPaused) accepted(lab.engine, 'pauseNode', { host: 'host:3' });
    lab.inject({ kind: 'nodePowerLoss', host: 'host:2' });
    lab.after(10 * MINUTE);
    expect(read(lab)).toMatchObject({ tone, sentence: expect.stringMatching(/^Everyone works again after/) });
  });
});
