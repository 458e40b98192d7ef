import { describe, expect, it } from 'vitest';
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import { accepted, firstAt, inject, kill } from '../../../simulation/engine/testing/run.ts';
import { picturePartsOf } from '../../view-models/picture/parts.ts';
import { openDatacenter } from '../../view-models/testing/datacenter.ts';
import { topologyOf } from '../../view-models/picture/topology.ts';
import { nodeRowsOf } from './node-rows.ts';
import { placesOf } from './places.ts';
import { pictured } from './testing/pictured.ts';
import { screenTimeOf, travelersIn, tripsOf, wayLeft, withPace } from './trips.ts';

type Lab = ReturnType<typeof pictured>;

const TWO = { nodes: 2, vmsPerNode: 2 };

/** For each node its tiles with their colors, and its outlines. */
const tiles = (lab: Lab) =>
  lab
    .nodes()
    .map((node) =>
      node.tiles
        .map((tile) => `${tile.name} ${tile.kind === 'tile' ? tile.look.tone : tile.kind}`)
        .join(', '),
    );
const disks = (lab: Lab) =>
  lab.nodes().map(({ id }) =>
    lab
      .disks()
      .flatMap(({ host, name }) => (host === id ? name : []))
      .join(' '),
  );

describe('a failover, in a window that opens at any instant', () => {
  it('given a dead node, then its virtual machines go behind those of the survivor and leave outlines until it is back', () => {
    const lab = pictured(TWO);
    const power = kill(lab.engine, 'NODE2');
    expect(tiles(lab)).toEqual(['VM01 ok, VM03 ok', 'VM02 error, VM04 error']);
    expect(disks(lab)).toEqual(['LUN01 LUN03', 'LUN02 LUN04']);
    lab.after(30_000);
    expect(tiles(lab)).toEqual(['VM01 ok, VM03 ok, VM02 busy, VM04 busy', 'VM02 left, VM04 left']);
    expect(disks(lab)).toEqual(['LUN01 LUN02 LUN03 LUN04', '']);
    lab.after(600_000);
    expect(tiles(lab)).toEqual(['VM01 ok, VM03 ok, VM02 ok, VM04 ok', 'VM02 left, VM04 left']);
    accepted(lab.engine, 'healFault', power);
    lab.after(600_000);
    expect(tiles(lab)[1]).toBe('');
  });

  it('given a virtual machine is available again, then it is green for 10 s and fades in 1 s', () => {
    const lab = pictured(TWO);
    kill(lab.engine, 'NODE2');
    while (lab.engine.world.vms['vm:2'].outage) lab.engine.step();
    const looks = [10_000, 500, 500].map((ms) => {
      lab.after(ms);
      return lab.nodes()[0].tiles[2];
    });
    expect(looks).toMatchObject([
      { look: { tone: 'good', faded: 0 } },
      { look: { tone: 'good', faded: 0.5 } },
      { look: { tone: 'ok' } },
    ]);
  });

  it('given the change of owner, then tiles travel for 600 ms on the screen, 60 ms apart, however the speed changes', () => {
    const lab = pictured(TWO);
    kill(lab.engine, 'NODE2');
    lab.after(30_000);
    const at = firstAt(lab.engine, 'groupOwnerChanged');
    const steady = [{ at: 0, shownAt: 0, speed: 1 }];
    const [first, second] = tripsOf(travelersIn(lab.places()), steady);
    expect(first).toEqual({ id: 'vm:2', from: 'host:2', since: at, until: at + 600 });
    expect(second.since).toBe(at + 60);
    expect([at - 1, at + 600].map((now) => wayLeft(first, now))).toEqual([1, 0]);
    // Half of the trip plays at 48x, and the other half at 2.3x.
    const half = at + 300 * 48;
    const paces = withPace(withPace(steady, at - 1_000, 48), half, 2.3);
    const [trip] = tripsOf(travelersIn(lab.places()), paces);
    expect(wayLeft(trip, screenTimeOf(half, paces))).toBeCloseTo(wayLeft(first, at + 300));
    expect(screenTimeOf(half + 300 * 2.3, paces)).toBeCloseTo(trip.until);
    // A trip that has ended does not begin again at a higher speed.
    expect(wayLeft(first, screenTimeOf(at + 2_000, withPace(steady, at + 1_000, 48)))).toBe(0);
  });
});

describe('a lost site', () => {
  const lose = (name: 'two-sites' | 'four-in-two-sites', ms: number) => {
    const lab = openDatacenter(name);
    inject(lab.engine, { kind: 'siteLoss', site: 'site:1' });
    lab.after(ms);
    const places = () => placesOf(lab.state(), topologyOf(lab.state().tables, null).frames[0], true);
    return { ...lab, places, nodes: () => nodeRowsOf(lab.state(), places()) };
  };

  it('given it fails over by hand, then its machines stand where they ran, and no host counts down', () => {
    const nodes = lose('two-sites', 60_000).nodes();
    expect(nodes.map((node) => node.tiles.length)).toEqual([8, 8, 0, 0]);
    expect(nodes.filter(({ countdown }) => countdown)).toEqual([]);
  });

  it('given the cluster waits for it, then its hosts count down to the failover, and a machine travels when it starts', () => {
    const lab = lose('four-in-two-sites', 120_000);
    const shownLeft = lab.nodes().map(({ countdown }) => countdown?.left);
    const { now } = lab.engine.world;
    while (lab.state().diagnosis.machines[0].blocker.kind === 'site') lab.engine.step();
    const left = timeLeftText(lab.engine.world.now - now);
    expect(shownLeft).toEqual([left, left, undefined, undefined]);
    while (lab.engine.world.vms['vm:1'].phase.kind === 'off') lab.engine.step();
    expect(travelersIn(lab.places()).find(({ id }) => id === 'vm:1')!.move).toMatchObject({
      from: 'host:1',
      done: { at: lab.engine.world.now },
    });
  });
});

describe('a migration, in a window that opens at any instant', () => {
  it.each(['quickMigrate', 'liveMigrate'] as const)(
    'given %s there and back, then the gap closes, and the machine returns as the last',
    (way) => {
      const lab = pictured({ ...TWO, os: '2008R2' });
      accepted(lab.engine, way, { vm: 'vm:1', to: 'host:2' });
      lab.after(5_000);
      expect(tiles(lab)).toEqual(['VM01 busy, VM03 ok', 'VM02 ok, VM04 ok, VM01 coming']);
      lab.after(120_000);
      expect(tiles(lab)).toEqual(['VM03 ok', 'VM02 ok, VM04 ok, VM01 ok']);
      accepted(lab.engine, way, { vm: 'vm:1', to: 'host:1' });
      lab.after(120_000);
      expect(tiles(lab)).toEqual(['VM03 ok, VM01 ok', 'VM02 ok, VM04 ok']);
    },
  );

  it('given a later migration finishes first, then each keeps the slot that was reserved for it', () => {
    const lab = pictured({ ...TWO, vm: (i) => ({ ramMB: i === 0 ? 8_192 : 512 }) });
    lab.migrate('VM01', 'NODE2');
    lab.migrate('VM03', 'NODE2');
    lab.after(600_000);
    expect(tiles(lab)[1]).toBe('VM02 ok, VM04 ok, VM01 ok, VM03 ok');
  });

  it('given memory is being saved, then the disk fills', () => {
    const lab = pictured(TWO);
    lab.migrate('VM01', 'NODE2');
    lab.after(5_000);
    while (lab.engine.world.vms['vm:1'].phase.kind !== 'saved') lab.engine.step();
    expect(lab.disks()[0]).toMatchObject({ name: 'LUN01', tone: 'busy', saved: 1 });
  });
});

it('given the owner of the witness disk is lost, then the disk is marked while the other node arbitrates', () => {
  const lab = pictured(TWO);
  kill(lab.engine, 'NODE1');
  lab.after(9_000);
  expect(picturePartsOf(lab.state(), lab.places()).witness).toMatchObject({
    state: 'moving',
    word: 'Under arbitration',
  });
});

it.each([
  [{ kind: 'partition', host: 'host:2' }, 'Cut off from the other nodes'],
  [{ kind: 'pairLoss', host: 'host:2', other: 'host:1' }, 'Cut off from NODE1'],
  [{ kind: 'networkDown', network: 'network:2' }, 'No link to Private'],
  [{ kind: 'hostStorageLoss', host: 'host:2' }, 'No path to storage'],
  [{ kind: 'vmmsStop', host: 'host:2' }, 'Management service stopped'],
] as const)('given the fault %o, then the node says what it has lost', (fault, warning) => {
  const lab = pictured({ nodes: 3, vmsPerNode: 1 });
  inject(lab.engine, fault);
  expect(lab.nodes()[1].links.warnings).toEqual([warning]);
});
