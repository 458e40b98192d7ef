/** Builds a real datacenter, the store's current state and the Map's model of it. */
import { diagnose, forFrames } from '../../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { createEngine, allEntities, type Engine } from '../../../../simulation/engine/engine.ts';
import { allEvents } from '../../../../simulation/engine/kernel/history.ts';
import { datacenter, type Shape } from '../../../../simulation/engine/testing/datacenters.ts';
import { accepted, hostNamed, vmNamed } from '../../../../simulation/engine/testing/run.ts';
import { LIVE } from '../../../../simulation/protocol/frames.ts';
import { applyFrame, createDatacenterStore } from '../../../store/datacenter-store.ts';
import { diskRowOf } from '../disk-rows.ts';
import { nodeRowsOf } from '../node-rows.ts';
import { placesOf } from '../places.ts';
import { topologyOf } from '../../../view-models/picture/topology.ts';

/** Returns the store state of a console opened now. */
export const mirrorOf = ({ world }: Engine) => {
  const store = createDatacenterStore();
  applyFrame(store, {
    ...LIVE,
    seq: 1,
    full: true,
    at: world.now,
    transport: { mode: 'paused', speed: 1, reached: 0 },
    changed: structuredClone(allEntities(world)),
    removed: {},
    events: allEvents(world.history),
    diagnosis: forFrames(diagnose(world)),
    datacenter: null,
  });
  return store.getState();
};

export const pictured = (shape: Shape) => {
  const engine = createEngine(datacenter(shape));
  const state = () => mirrorOf(engine);
  const places = (now = state()) => placesOf(now, topologyOf(now.tables, null).frames[0], true);
  return {
    engine,
    state,
    places,
    after: (ms: number) => engine.runUntil(engine.world.now + ms),
    migrate: (vm: string, to: string) =>
      accepted(engine, 'quickMigrate', { vm: vmNamed(engine, vm), to: hostNamed(engine, to) }),
    disks: (now = state()) => places(now).disks.flatMap((disk) => diskRowOf(disk, now)),
    nodes: (now = state()) => nodeRowsOf(now, places(now)),
  };
};
