/** The drills of Practice it, which Learn writes, against the table of Risks, which Plan writes. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { disasterFile, offeredDisaster, worstDisastersOf } from '../../learn/drill/disaster/disaster.ts';
import { playMoves, playSolution } from '../../learn/drill/play.ts';
import { readDrill } from '../../learn/drill/read.ts';
import { reviewOf } from '../../learn/drill/review.ts';
import { drillVerdictOf } from '../../learn/drill/verdict.ts';
import { runbookOf } from '../../plan/runbook/model/runbook.ts';
import { randomCompany } from '../../plan/risks/worker/table/testing/random-company.ts';
import { tableOf, runbookColumnsIn } from '../../plan/risks/worker/table/testing/tables.ts';
import {
  GRACE_MS,
  type Drill,
  type DrillMove,
  attemptScenarioOf,
} from '../../simulation/domain/exercise/drill.ts';
import { NEW_DESIGNS } from '../../simulation/domain/new-datacenter/designs.ts';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import { MINUTE, HOUR } from '../../simulation/domain/units.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { once } from '../once.ts';
import { eachNth, IS_THOROUGH, sampleSize } from '../sample-size.ts';
import { CLINIC_WITH_LATE_STOP, CLINIC_WITH_PROVIDER, CLINIC_WITH_SERVER } from './clinics.ts';
import { followRunbook } from './learner.ts';
import { writeResult } from '../../learn/trainer/result-file.ts';
import { checkResults } from '../../learn/trainer/check-results.ts';
import { neutralResult } from '../../learn/trainer/neutral-drill.ts';
import { excess } from '../../simulation/domain/exercise/attempt.ts';
import type { Play } from '../../simulation/domain/failures/outcome.ts';
import { type RunbookStrike, isOfRunbook } from '../../simulation/domain/failures/strike.ts';
import { RUNBOOK_FAILURES } from '../../simulation/domain/failures/runbook.ts';
import { runbookStrikeOf } from '../../plan/risks/model/table/columns.ts';
import { rowsOf } from '../../simulation/domain/failures/rows.ts';

const SAMPLES = readdirSync(new URL('../../../public/datacenters/', import.meta.url))
  .map((file) => [file, productDatacenter(file.replace('.json', ''))] as const)
  .filter(
    ([file, { vms }]) =>
      vms.length > 0 &&
      (IS_THOROUGH || ['wholesaler.json', 'clinic.json', 'vmware-beside-hyper-v.json'].includes(file)),
  );

/** In company 72, the volume of a replaced array stays offline until someone brings it online. */
const SEEDS = new Set([...Array.from({ length: sampleSize(2, 40) }).keys(), 72]);

const COMPANIES = Array.from(SEEDS, (i) => {
  const design = NEW_DESIGNS[i % NEW_DESIGNS.length];
  return [`the company of seed ${i} (${design})`, randomCompany(String(i), design)] as const;
});

const WHOLESALER = productDatacenter('wholesaler');

/** No random company has replicas that survive ransomware, and fail over after their check. */
const WITH_SAFE_REPLICAS: Scenario = {
  ...WHOLESALER,
  hosts: WHOLESALER.hosts.map((it) => (it.name === 'OLD' ? { ...it, inDomain: false } : it)),
  vms: WHOLESALER.vms.map((it) =>
    it.replica ? { ...it, replica: { ...it.replica, recoveryPoints: 12 } } : it,
  ),
  backupStores: [{ name: 'Cloud', outside: true, protection: 'immutable', restoreMBs: 20 }],
};

const VARIANTS = [
  ['the wholesaler with a replica host outside the domain', WITH_SAFE_REPLICAS],
  ['the clinic with a server that runs machines', CLINIC_WITH_SERVER],
  ['the clinic with a provider', CLINIC_WITH_PROVIDER],
  ['the clinic whose mail outlasts the directory by 10 h', CLINIC_WITH_LATE_STOP],
] as const;

const drillIn = (file: unknown): Drill => {
  const read = readDrill(JSON.parse(JSON.stringify(file)));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.drill;
};

const verdictOf = (drill: Drill, moves: readonly DrillMove[]) =>
  drillVerdictOf(drill, playMoves(drill, 0, moves, []));

describe.each<readonly [string, Scenario]>([...SAMPLES, ...VARIANTS, ...COMPANIES])(
  'given %s',
  (name, setup) => {
    const table = () => once(`table of ${name}`, () => tableOf(setup, true));
    const drawn = () =>
      once(`drills of ${name}`, () =>
        runbookColumnsIn(table())
          .flatMap(({ plays }) =>
            eachNth(
              3,
              plays.filter((it): it is Play & { strike: RunbookStrike } => isOfRunbook(it.strike)),
            ),
          )
          .map((play) => {
            const made = disasterFile(setup, play.strike);
            return { play, made, drill: made.ok ? drillIn(made.file) : null };
          }),
      );
    const drills = () => drawn().flatMap(({ play, drill }) => (drill ? { play, drill } : []));

    it('then its four disasters are those whose runbooks the continuity plan prints', () => {
      const worstOf = worstDisastersOf(setup);
      expect(RUNBOOK_FAILURES.map((failure) => worstOf(failure)?.strike)).toEqual(
        RUNBOOK_FAILURES.map((failure) => runbookStrikeOf(table(), failure)),
      );
    });

    it('then a failure has no drill only if a service has no way back, and the reason names it', () => {
      for (const { play, made } of drawn()) {
        const lost = rowsOf(setup).filter((_, i) => play.services[i].downtimeMs === null);
        expect(made.ok && lost.length === rowsOf(setup).length).toBe(false);
        expect(made.ok || made.reason.includes(`no way back for ${lost[0].name}`)).toBe(true);
        expect(made.ok).toBe(!play.isHopeless);
        expect(offeredDisaster(made).ok).toBe(!play.isHopeless && !play.isAutomatic);
      }
    });

    it('when the runbook is played, then it scores 100, with the figures of Risks', () => {
      for (const { play, drill } of drills()) {
        const { score, services } = drillVerdictOf(drill, playSolution(drill, 0));
        expect([drill.title, score]).toEqual([drill.title, 100]);
        rowsOf(setup).forEach(({ name: service }, i) => {
          const { downtimeMs, lostWorkMs } = play.services[i];
          const own = services!.find((it) => it.name === service)?.runbook ?? {
            downtimeMs: 0,
            lostWorkMs: 0,
          };
          expect([drill.title, service, own.downtimeMs]).toEqual([drill.title, service, downtimeMs]);
          // A cell has the loss of the worst moment, and the drill that of its own.
          expect(own.lostWorkMs === null).toBe(lostWorkMs === null);
          expect(own.lostWorkMs ?? 0).toBeLessThanOrEqual(lostWorkMs ?? 0);
        });
      }
    });

    it('when a person does what the printed runbook says, and skips each wait, then that scores 100', () => {
      const missed = drills().flatMap(({ play, drill }) =>
        [0, 3 * MINUTE].flatMap((thinksMs) => {
          const moves = followRunbook(drill, runbookOf(table(), play.strike).steps, thinksMs);
          const { score, rows } = verdictOf(drill, moves);
          const lost = rows.flatMap(({ text, points, of }) => (points < of ? text : []));
          return score === 100 && lost.length === 0
            ? []
            : `${drill.title}, ${thinksMs} ms: ${score}; ${lost.join('; ')}`;
        }),
      );
      expect(missed).toEqual([]);
    });

    it('when nothing is done, then the drill fails wherever the runbook has a step, and the debrief names one', () => {
      for (const { drill } of drills()) {
        const { verdict, review } = reviewOf(drill, playMoves(drill, 0, [], []));
        const hasSteps = drill.variants[0].solution.length > 0;
        expect([drill.title, verdict.passed]).toEqual([drill.title, !hasSteps]);
        expect(review.flags.map(({ text }) => text.split(':')[0])).toEqual(hasSteps ? ['Left out'] : []);
      }
    });

    it('when every step comes 3.5 h late, then the drill fails wherever a service is 3 h later, however long the waits', () => {
      for (const { drill } of drills()) {
        const { passed, services } = verdictOf(
          drill,
          drill.variants[0].solution.map((move) => ({ ...move, at: move.at + 3.5 * HOUR })),
        );
        const isLate = services!.some(
          ({ downtimeMs, runbook }) => excess(downtimeMs, runbook.downtimeMs) > 3 * HOUR,
        );
        expect([drill.title, isLate && passed]).toEqual([drill.title, false]);
      }
    });

    it('when the restores are reversed, then that scores less exactly if a service is late or loses more work, and the debrief names a restore', () => {
      for (const { drill } of drills()) {
        const { solution } = drill.variants[0];
        if (!solution.some((move) => 'vms' in move)) continue;
        const moves = solution.map((move) =>
          'do' in move && move.do === 'restoreMachines' ? { ...move, vms: move.vms.toReversed() } : move,
        );
        const { verdict, review } = reviewOf(drill, playMoves(drill, 0, moves, []));
        const isLate = verdict.services!.some(
          ({ downtimeMs, lostWorkMs, runbook }) =>
            Math.max(excess(downtimeMs, runbook.downtimeMs), excess(lostWorkMs, runbook.lostWorkMs)) >
            GRACE_MS,
        );
        expect([drill.title, verdict.score < 100]).toEqual([drill.title, isLate]);
        expect(review.lead.text).toMatch(
          isLate ? /^You restored \S+ (before \S+|from .+ instead of .+)\.$/ : /^You completed/,
        );
      }
    });

    it('when a result is saved, also with neutral names, then a trainer verifies it without the file', () => {
      for (const { drill } of drills().slice(-1)) {
        const { attempt } = playSolution(drill, 0);
        const result = writeResult({
          learner: 'Kim',
          savedAt: '2027-01-08T10:00:00Z',
          drill: { identity: drill.identity, title: drill.title },
          score: 100,
          attempt,
          scenario: attemptScenarioOf(drill, 0),
          isDisaster: true,
        });
        const checks = checkResults([result, neutralResult(result, null).result], []);
        expect(checks.map(({ outcome, reason }) => outcome + reason)).toEqual(['verified', 'verified']);
        // Two learners who follow the runbook take the same steps at the same times, and have copied nothing.
        expect(checks[0].trace).toBeNull();
      }
    });
  },
);
