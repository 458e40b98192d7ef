/** For tests: draws the stage for the scenes of a story, and for a sample after failures and migrations. */
import { currentOutage } from '../../../console/view-models/outages/outage.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import type { FaultKind } from '../../../simulation/domain/faults.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine, fork, type Engine } from '../../../simulation/engine/engine.ts';
import { createSeekableRun } from '../../story/seekable-run.ts';
import { played } from '../../story/testing/files.ts';
import { EVERYTHING } from '../picture/framing.ts';
import { Talk } from '../talk.ts';
import { stagePanelsOf } from '../picture/panels.ts';
import type { StageView } from '../picture/view.ts';
import { fitted, fittingOf } from '../picture/fit.ts';
import { measure, geometryFaultsOf } from '../../../console/features/map/testing/geometry.ts';
import { overlaid } from '../picture/overlay.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { withFault } from '../../../console/features/map/testing/companies.ts';
import { IS_THOROUGH } from '../../../testing/sample-size.ts';

/** The room of the picture, in pixels of the layout. Only on a phone may it scroll. */
const SCREENS = {
  slide: { w: 826, h: 326 },
  'half a slide': { w: 526, h: 326 },
  '4:3': { w: 840, h: 485 },
  phone: { w: 390, h: 570 },
};

const INSTANTS = [0, 0.05, 0.3, 0.6, 0.9, 1];

const HEADING = 21;

type Instant = Parameters<typeof stagePanelsOf>[0];

/** `scale` is the smallest share of its size at which a picture is drawn. */
export type Checked = { when: string; faults: string[]; scale: number };

const onScreens = (when: string, instant: Instant, view: StageView): Checked[] => {
  const panels = stagePanelsOf(instant, view);
  // Only a story of one design has a table or a screen beside it.
  const screens = Object.entries(SCREENS).filter(([name]) => name !== 'half a slide' || panels.length === 1);
  return screens.flatMap(([screen, { w, h }]) =>
    panels.map((panel) => {
      const isPhone = screen === 'phone';
      const size = {
        w: isPhone ? w : w / panels.length,
        h: h / (isPhone ? panels.length : 1) - (panel.heading ? HEADING : 0),
        zoom: 1,
      };
      const { layout, zoom } = fitted(fittingOf(panel, view, measure), size, isPhone);
      const { scene, overlay } = overlaid({ panel, layout, measure });
      const cables = overlay.cables.flatMap(({ label }) => (label ? { ...label, text: 'Cable' } : []));
      const faults = geometryFaultsOf({
        ...panel,
        state: instant.state,
        scene,
        layout,
        overlay: [...overlay.labels, ...cables],
      });
      if (!isPhone && layout.h * zoom > size.h + 1) faults.push('the picture is too tall');
      return { when: `${when}, ${screen}`, faults, scale: zoom };
    }),
  );
};

/** Draws each beat, and the answer to each question, at several instants. */
export function* storyDrawings(id: string): Generator<Checked> {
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
      yield* onScreens(`${title} at ${at}`, { state: store.getState(), outage: null }, view);
    }
}

const liveDrawings = (engine: Engine, when: string): Checked[] => {
  const lab = consoleOf(engine);
  const instant = { state: lab.state(), outage: currentOutage(lab.store) };
  const { services } = answer(engine, 'work', {});
  const view = { camera: EVERYTHING, selected: null, newsSince: 0, isLive: true, services };
  const plain = { ...view, camera: { ...EVERYTHING, isPlain: true }, isLive: false };
  return [...onScreens(when, instant, view), ...onScreens(`${when}, plain`, instant, plain)];
};

function* during(engine: Engine, when: string, seconds: readonly number[]): Generator<Checked> {
  const start = engine.world.now;
  for (const second of seconds) {
    engine.runUntil(start + second * SECOND);
    yield* liveDrawings(engine, `${when} + ${second} s`);
  }
}

/** Moves a machine of the last host to the first, and one of the first to the last, in each way that is accepted. */
function* migrations(before: Engine, when: string): Generator<Checked> {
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

/** Draws the open datacenter while it is calm, during each fault, and in migrations before and after a failover. */
export function* liveDrawingsOf(scenario: Scenario, kinds: readonly FaultKind[]): Generator<Checked> {
  const healthy = createEngine(scenario);
  yield* liveDrawings(healthy, 'calm');
  yield* migrations(healthy, 'calm');
  for (const kind of kinds) {
    const engine = withFault(healthy, kind);
    if (!engine) continue;
    yield* during(
      engine,
      kind,
      [3, 30, 270, 15 * 60].filter((_, i) => IS_THOROUGH || i % 2 === 1),
    );
    if (kind === 'nodePowerLoss') yield* migrations(engine, 'after a failover');
  }
}
