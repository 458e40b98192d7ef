/** Checks the business impact and the incident against the services, and that all views tell the same of them. */
import { isWaiting, type BusinessImpact } from '../../../simulation/domain/services/business-impact.ts';
import { incidentLengthText } from '../../../simulation/domain/services/impact-text.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { MINUTE } from '../../../simulation/domain/units.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { amountsIn, moneyIn } from '../../../simulation/engine/business/figures/figures.ts';
import { servicesIn } from '../../../simulation/engine/business/services/defined.ts';
import { frozenIn } from '../../../simulation/engine/checks/stalls.ts';
import { fork, type Engine } from '../../../simulation/engine/engine.ts';
import { eventsSince } from '../../../simulation/engine/kernel/history.ts';
import type { Dice } from '../../../simulation/engine/testing/dice.ts';
import { sumOf } from '../../../lib/format/numbers.ts';
import type { Headline } from '../../../console/view-models/headline/headline.ts';
import { consoleOf } from '../../../console/view-models/testing/datacenter.ts';
import { judged, skipped } from '../counts.ts';
import { disturbs, toleranceMs } from './countdowns.ts';

export const INCIDENT_KINDS = ['share', 'color', 'growing cost', 'cost in other views', 'bar', 'forecast'];

const judge = (kind: string, isTrue: boolean, said: unknown): string[] =>
  judged(kind, isTrue ? [] : [`${kind}: ${JSON.stringify(said)}`]);

const isNear = (a: number, b: number): boolean => Math.abs(a - b) <= 1e-6 * Math.max(1, b);

const ofShare = (engine: Engine, { share, perHour, totalPerHour }: BusinessImpact): string[] => {
  if (share === null) return skipped('a total outage costs nothing');
  const [vms, frozen] = [Object.values(engine.world.vms), frozenIn(engine.world)];
  // The pause of a live migration costs nothing.
  const isTotal = vms.every((vm) => frozen.has(vm.id) || !(isServing(vm) || vm.phase.kind === 'switching'));
  const rate = answer(engine, 'cost', { from: 0, to: 0 }).perHour;
  return judge(
    'share',
    isNear(share * totalPerHour, perHour) && isNear(perHour, rate) && (share === 1 || !isTotal),
    { share, perHour, totalPerHour, rate, isTotal },
  );
};

/** Who waits is taken from the tiles of the picture, which another answer feeds. */
const ofColor = (engine: Engine, { tone, sentence }: Headline): string[] => {
  const { services } = answer(engine, 'work', {});
  if (services.some(({ stopped }) => stopped > 0))
    return judge('color', tone === 'error', { tone, sentence });
  if (!services.some(({ isSlow }) => isSlow)) return skipped('nobody waits');
  return judge('color', tone === 'warning' || tone === 'error', { tone, sentence });
};

const lastSeen = new WeakMap<Engine, { prices: string; impact: BusinessImpact }>();

/** Other prices or services also apply to the past, so only instants with the same ones are compared. */
const ofGrowth = (engine: Engine, impact: BusinessImpact): string[] => {
  const { world } = engine;
  const prices = JSON.stringify([servicesIn(world), moneyIn(world), [...amountsIn(world)]]);
  const [last, now] = [lastSeen.get(engine), impact.incident];
  lastSeen.set(engine, { prices, impact });
  const before = last?.prices === prices ? last.impact.incident : null;
  if (before?.to !== null || !now?.isComplete) return skipped('no incident was in progress');
  // A live migration's pause counts nowhere, and is known to be one only once it is over.
  if (now.from > before.from) return skipped('another incident has begun');
  return judge('growing cost', (now.cost ?? 0) >= (before.cost ?? 0) - 1e-6 && now.ms >= before.ms, {
    before,
    now,
  });
};

/** The cost of the same period, as the report asks for it, and the rows of Services. */
const ofOtherViews = (engine: Engine, { incident }: BusinessImpact): string[] => {
  if (!incident?.isComplete) return skipped('no incident is fully known');
  const { world } = engine;
  const [cost, { items }] = [incident.cost ?? 0, answer(engine, 'services', {})];
  const period = answer(engine, 'cost', { from: incident.from, to: incident.to ?? world.now });
  const ofServices = sumOf(items, ({ inIncident }) => inIncident.cost);
  const hasAllRows = amountsIn(world).size === 0 && servicesIn(world).length === items.length;
  const used = new Set(answer(engine, 'work', {}).services.map(({ name }) => name));
  const longest = Math.max(0, ...items.map((it) => (used.has(it.name) ? it.inIncident.unavailableMs : 0)));
  // Pauses of live migrations within a job add to the downtime of a service.
  const hasPauses = incident.ms < (incident.to ?? world.now) - incident.from;
  return judge(
    'cost in other views',
    isNear(period.total, cost) &&
      (!hasAllRows || isNear(ofServices, cost)) &&
      (hasPauses || longest <= incident.ms),
    { incident, period, ofServices, longest },
  );
};

const ofBar = ({ incident }: BusinessImpact, { ending, sentence }: Headline): string[] => {
  if (!incident?.ending) return skipped('no incident is over');
  const isShown =
    !ending || (sentence.includes(` after ${incidentLengthText(incident)}`) && ending.cost === incident.cost);
  const ms = sumOf(incident.ending.parts, (part) => part.ms);
  return judge('bar', ms === incident.ms && isShown, { incident, sentence });
};

const ofForecast = (engine: Engine, { worksAgainAt }: BusinessImpact): string[] => {
  if (worksAgainAt === null) return skipped('no end is told');
  const { now, nextFact } = engine.world;
  const [copy, tolerance] = [fork(engine), toleranceMs(worksAgainAt - now)];
  const waitsAt = (at: number) => {
    copy.runUntil(at);
    return answer(copy, 'businessImpact', {}).hindered.some(isWaiting);
  };
  // One of two instants can fall into the pause of a later live migration.
  const afterward = [tolerance / 2, tolerance].map((ms) => Math.round(worksAgainAt + ms));
  if (waitsAt(Math.max(now, worksAgainAt - tolerance)) && !afterward.every(waitsAt))
    return judged('forecast', []);
  if (eventsSince(copy.world.history, nextFact).some(disturbs))
    return skipped('later work or a failure changes the time');
  // Services reconnect only after an outage of a minute, and jitter decides on which side of that an outage ends.
  if (
    copy.world.outages.past.some(({ from, to }) => to > now && Math.abs(to - from - MINUTE) <= toleranceMs(0))
  )
    return skipped('an outage lasts about a minute');
  return judge('forecast', false, { now, worksAgainAt });
};

export const untrueIncident = (engine: Engine): string[] => {
  const impact = answer(engine, 'businessImpact', {});
  const headline = consoleOf(engine).overviewHeadline();
  return [
    ...ofShare(engine, impact),
    ...ofColor(engine, headline),
    ...ofGrowth(engine, impact),
    ...ofOtherViews(engine, impact),
    ...ofBar(impact, headline),
    ...ofForecast(engine, impact),
  ];
};

/** The same after one event in ten, because the check is too slow for each. */
export const untrueIncidentAfterEvent = (engine: Engine, dice: Dice): string[] =>
  dice.below(10) === 0 ? untrueIncident(engine) : skipped('not drawn');
