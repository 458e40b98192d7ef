/** For tests: draws the stage for the scenes of a story, and for a sample after failures and migrations. */
import { readdirSync } from 'node:fs';
import { voters } from '../../../console/store/selectors/clusters/voters.ts';
import type { Size } from '../../../console/view-models/layout/geometry.ts';
import { currentOutage } from '../../../console/view-models/outages/outage.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { faultIn } from '../../../console/view-models/testing/faults.ts';
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { productDatacenter } from '../../../testing/datacenters/product-datacenters.ts';
import { createSeekableRun } from '../../story/seekable-run.ts';
import { played } from '../../story/testing/files.ts';
import { drawingOf, WIDE, type Drawing } from '../picture/drawing.ts';
import { EVERYTHING } from '../picture/framing.ts';
import { Talk } from '../talk.ts';

export const SCREENS: Record<string, Size> = {
  '16:9': WIDE,
  '4:3': { w: 171, h: 101 },
  phone: { w: 81, h: 120 },
};
export const INSTANTS = [0, 0.05, 0.3, 0.6, 0.9, 1];

export const SAMPLES = readdirSync('public/datacenters')
  .toSorted()
  .map((file) => file.replace('.json', ''));

export type ShownDrawing = { when: string; drawing: Drawing };

const onScreens = (when: string, draw: (size: Size) => Drawing): ShownDrawing[] =>
  Object.entries(SCREENS).map(([screen, size]) => ({ when: `${when}, ${screen}`, drawing: draw(size) }));

/** Draws each beat, and the answer to each question, at several instants. */
export function* storyDrawings(id: string): Generator<ShownDrawing> {
  const { beats, ...story } = played(id);
  const answers = beats.flatMap((beat) =>
    beat.whatIfs.map(({ scene, scenario, question }) => ({
      ...beat,
      ...scene,
      board: scene.board,
      insurance: scene.insurance,
      scenario,
      title: question,
    })),
  );
  const scenes = [...beats, ...answers];
  const talk = new Talk({ ...story, beats: scenes }, createSeekableRun);
  for (const [i, { from, to, camera, board, insurance, scenario, title }] of scenes.entries())
    for (const share of board || insurance ? [] : from === to ? [1] : INSTANTS) {
      const at = Math.round(from + share * (to - from));
      talk.showAt(i, at);
      const {
        seekableRun: { store },
        work,
        designs,
      } = talk.position.getState();
      const newsSince = scenario.orders.findLast((order) => order.at <= at)?.at ?? 0;
      const view = { camera, selected: null, newsSince, isLive: false, services: work?.services, designs };
      const instant = { state: store.getState(), outage: null, voters: voters(store) };
      yield* onScreens(`${title} at ${at}`, (size) => drawingOf(instant, view, size));
    }
}

const liveDrawings = (engine: Engine, when: string): ShownDrawing[] => {
  const lab = consoleOf(engine);
  const instant = { state: lab.state(), outage: currentOutage(lab.store), voters: voters(lab.store) };
  const { services } = answer(engine, 'work', {});
  const view = { camera: EVERYTHING, selected: null, newsSince: 0, isLive: true, services };
  return onScreens(when, (size) => drawingOf(instant, view, size));
};

function* during(engine: Engine, when: string, seconds: readonly number[]): Generator<ShownDrawing> {
  const start = engine.world.now;
  for (const second of seconds) {
    engine.runUntil(start + second * SECOND);
    yield* liveDrawings(engine, `${when} + ${second} s`);
  }
}

/** Moves a machine of the last host to the first, and one of the first to the last, in each way that is accepted. */
function* migrations(before: Engine, when: string): Generator<ShownDrawing> {
  const hosts = Object.values(before.world.hosts).filter(
    ({ node, power, vms }) => node && power.kind === 'on' && vms.length > 0,
  );
  const ends = hosts
    .filter(({ cluster }) => cluster === hosts[0].cluster)
    .filter((_, i, all) => i === 0 || i === all.length - 1);
  for (const action of ends.length < 2 ? [] : (['quickMigrate', 'liveMigrate'] as const))
    for (const [from, to] of [ends, ends.toReversed()]) {
      const engine = fork(before);
      if (!from.vms.some((vm) => engine.order(action, { vm, to: to.id }).ok)) continue;
      const seen = new Set<string>();
      // Some steps of a migration take only a second.
      for (let second = 1; second <= 300; second += 1) {
        engine.runUntil(before.world.now + second * SECOND);
        const step = Object.values(engine.world.vms)
          .map(({ phase }) => phase.kind)
          .join();
        if (!seen.has(step) || second === 300)
          yield* liveDrawings(engine, `${when}, ${action} to ${to.name} + ${second} s`);
        seen.add(step);
      }
    }
}

const withFault = (healthy: Engine, kind: FaultKind): Engine | null => {
  const engine = fork(healthy);
  try {
    return engine.order('injectFault', { fault: faultIn({ engine }, kind) }).ok ? engine : null;
  } catch {
    // The datacenter has nothing that the fault could hit.
    return null;
  }
};

/** Draws the open datacenter while it is calm, during each fault, and in migrations before and after a failover. */
export function* sampleDrawings(name: string, kinds: readonly FaultKind[]): Generator<ShownDrawing> {
  const healthy = createEngine(productDatacenter(name));
  yield* liveDrawings(healthy, 'calm');
  yield* migrations(healthy, 'calm');
  for (const kind of kinds) {
    const engine = withFault(healthy, kind);
    if (!engine) continue;
    yield* during(engine, kind, [3, 30, 270, 15 * 60]);
    if (kind === 'nodePowerLoss') yield* migrations(engine, 'after a failover');
  }
}
