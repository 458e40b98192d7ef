/** The sweep sees every event with its cause. A drill hides both, so its headlines take other events for causes. */
import { expect, it } from 'vitest';
import { DRILLS } from '../../model/drills.ts';
import { SECOND } from '../../../simulation/domain/units.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { timedActionsOf } from '../../../simulation/engine/random-faults.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { headlineOf } from '../../../console/view-models/headline/headline.ts';
import { currentOutage } from '../../../console/view-models/outages/outage.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { runSetupOf } from '../../drill/play.ts';
import { createPlayer } from '../../../simulation/replay/play/player.ts';
import { redactEvents } from '../../worker/redaction/events.ts';

/** Plays the actions of a solution, and looks at some seconds after each of them. */
const looksAt = (id: string, variant: number, isRedacted: boolean, seconds: number[]) => {
  const drill = bundledDrill(id);
  const { scenario } = runSetupOf(drill, variant);
  const engine = createEngine(scenario);
  const lab = consoleOf(engine);
  const moves = drill.variants[variant].solution.filter((move) => 'do' in move);
  const orders = [...timedActionsOf(scenario), ...moves].toSorted((a, b) => a.at - b.at);
  const player = createPlayer(
    engine,
    orders.map((order) => ({ at: order.at, take: () => void runTimedAction(engine, order) })),
  );
  const times = new Set(moves.flatMap(({ at }) => seconds.map((later) => at + later * SECOND)));
  return [...times]
    .toSorted((a, b) => a - b)
    .map((at) => {
      player.runUntil(at);
      const { events } = lab.state();
      if (isRedacted) lab.store.setState({ events: redactEvents(events) });
      const outage = currentOutage(lab.store);
      return { outage, headline: headlineOf(lab.store.getState(), outage, []) };
    });
};

it.each([true, false])(
  'given a cluster that was started by force (events hidden: %s), then the headline is about the last restart',
  (isRedacted) => {
    const [{ headline }] = looksAt('the-other-room-is-silent', 0, isRedacted, [120]);
    expect(headline.detail).toMatch(/VM-EX01 is still restarting\.$/);
  },
);

it('given the solution of any drill, then no cause of an outage is presented as a present state', () => {
  const causes = DRILLS.flatMap(({ id }) => looksAt(id, 0, true, [30, 120])).flatMap(
    ({ outage }) => outage?.causes.map(({ text }) => text) ?? [],
  );
  expect(causes).not.toEqual([]);
  expect([...new Set(causes)].filter((text) => / (is|are|cannot|has no) /.test(text))).toEqual([]);
});
