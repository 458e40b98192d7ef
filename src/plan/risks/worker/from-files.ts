/** Corrects the plays of an import where its files show more, or less, than the simulated datacenter. */
import type { Play, ServiceResult } from '../../../simulation/domain/failures/outcome.ts';
import type { Assumption } from '../../../simulation/domain/import/assumptions.ts';
import type { Setting } from '../../../simulation/replay/play/failures/play.ts';
import type { Analysis, FailureCase } from '../model/analysis.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import { openForCases } from './open.ts';
import { savedAtStart } from './job.ts';
import { surveyOf } from './survey.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import { repairMsOf } from '../../../simulation/replay/play/failures/everyday.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { type VerdictInParts, verdictsInParts } from '../model/verdicts.ts';
import { HA_RESTART_MS } from '../model/verdicts/on-vmware.ts';
import { evidenceOfPart, singleLinksIn, withCauses, runsVmware } from './imported.ts';
import { evidenceText } from '../model/evidence-text.ts';
import { caseOriginOf, decidingIn } from '../model/origins.ts';
import { subjectText, isEveryday } from '../../../simulation/domain/failures/strike.ts';
import { caseOf } from './case-of.ts';
import { named } from '../../../simulation/engine/checks/names.ts';

/** Plays the loss of each host without an administrator, on which the verdicts rest. Null unless it is an import. */
export const hostAnalysisOf = (setup: Scenario): Analysis | null => {
  if (!(setup.assumptions ?? setup.evidence)) return null;
  const { testbed } = openForCases(savedAtStart(setup));
  const survey = surveyOf(testbed, 0, true);
  const cells = survey.cases.map((one) => (one.kind === 'host' ? testbed.judge(one) : null));
  return { ...survey, cells, weakPoints: [], isComplete: false };
};

const isHit = ({ downtimeMs }: ServiceResult): boolean => downtimeMs !== 0;
const isWaiting = ({ waitsFor }: ServiceResult): boolean => waitsFor === 'hardware' || waitsFor === 'updates';

const inDoubt = (play: Play, doubt: NonNullable<Play['doubt']>, isOpen = isHit): Play =>
  play.services.some(isOpen)
    ? { ...play, doubt, services: play.services.map((it) => (isOpen(it) ? { ...it, unknown: 'files' } : it)) }
    : play;

const byFiles = (play: Play, text: string, services: ServiceResult[], hit: Play['hit']): Play => ({
  ...play,
  isFromFiles: true,
  services,
  hit,
  steps: [],
  reasons: [{ kind: 'files', label: '', text, vms: hit.map(({ name }) => name), isHighlyAvailable: true }],
});

/** Every service that has one of these machines waits for the repair. */
const untilRepair = (
  { world, rows, needed }: Setting,
  play: Play,
  vms: readonly Vm[],
  text: string,
): Play => {
  const downtimeMs = repairMsOf(world, play.strike);
  const services = play.services.map((it, i): ServiceResult => {
    const last = vms.find(({ id }) => needed.get(rows[i].name)!.has(id));
    return last ? { downtimeMs, lostWorkMs: 0, waitsFor: 'hardware', lastMachine: last.name } : it;
  });
  return byFiles(
    play,
    text,
    services,
    vms.map(({ name }) => ({ name, downtimeMs, by: 'cluster', isStuck: true })),
  );
};

const runningOn = ({ world }: Setting, { strike }: Play): Vm[] =>
  named(world, 'hosts', strike.subject!)!
    .vms.map((id) => world.vms[id])
    .filter(isServing);

const ofHost = (
  setting: Setting,
  play: Play,
  verdict: VerdictInParts,
  open: Assumption | undefined,
  waits: boolean,
): Play => {
  const { survives, text, parts } = verdict;
  if (survives === null) {
    const steps = parts.gaps.flatMap(({ next }) => next || []);
    return inDoubt(play, { text, assumption: open, needsFiles: steps.length > 0 }, () => true);
  }
  if (!survives) return waits ? play : untilRepair(setting, play, runningOn(setting, play), text);
  // VMware overcommits memory, so machines restart there that find no room on Hyper-V.
  const lacksMemory =
    play.reasons.length > 0 && play.reasons.every((it) => it.kind === 'memory' && it.isHighlyAvailable);
  if (!lacksMemory) return play;
  const restarted = { downtimeMs: HA_RESTART_MS, waitsFor: 'restart' } as const;
  return byFiles(
    play,
    text,
    play.services.map((it) => (isWaiting(it) ? { ...it, ...restarted } : it)),
    play.hit.map((it) => (it.isStuck ? { ...it, downtimeMs: HA_RESTART_MS, isStuck: false } : it)),
  );
};

const ofPart = (
  setting: Setting,
  analysis: Analysis,
  play: Play,
  one: FailureCase,
  open: Assumption | undefined,
): Play => {
  const { imported } = analysis;
  const single = evidenceOfPart(singleLinksIn(imported), one).at(0);
  if (single && !play.services.some(isWaiting)) {
    const vms = runningOn(setting, play).filter(({ name }) => single.vms?.includes(name) ?? true);
    return untilRepair(setting, play, vms, evidenceText(single));
  }
  const origin = caseOriginOf(analysis, one, withCauses(play.reasons, imported!.evidence, one));
  const text = `The files do not show whether ${subjectText(play.strike)} has a spare.`;
  return origin === 'assumed' ? inDoubt(play, { text, assumption: open }, isWaiting) : play;
};

const UNTOUCHED: ServiceResult = { downtimeMs: 0, lostWorkMs: 0, waitsFor: 'nothing', lastMachine: null };

const NOT_SIMULATED = 'Storage on drives inside the hosts is not simulated.';
const NO_ROOM =
  'The simulated hosts lack the memory to empty this one. The files do not show whether the real ones do.';

/** Hosts on VMware that have room after a failure also have it for a host that is emptied. */
const ofPatching = (play: Play, { survives, text }: VerdictInParts, isVmware: boolean): Play => {
  const withoutRoom = play.reasons.filter(({ kind }) => kind === 'noOwner');
  if (withoutRoom.length === 0 || survives === false || (survives && !isVmware)) return play;
  if (!survives || withoutRoom.length < play.reasons.length)
    return inDoubt(play, { text: NO_ROOM }, isWaiting);
  return byFiles(
    play,
    text,
    play.services.map((it) => (isWaiting(it) ? UNTOUCHED : it)),
    [],
  );
};

/** A mirror or a further site can only shorten an outage, so the worse case stands. The caveats say so. */
export const withFiles = (setting: Setting, analysis: Analysis, plays: readonly Play[]): Play[] => {
  const { cases, imported } = analysis;
  const verdicts = verdictsInParts(analysis);
  const clusterOf = (play: Play) => caseOf(cases, play.strike)?.cluster;
  const waiting = new Set(
    plays.filter((it) => !it.strike.part && it.services.some(isWaiting)).map(clusterOf),
  );
  return plays.map((play) => {
    const { failure, subject, part } = play.strike;
    if (!isEveryday(failure)) return play;
    if (failure === 'storage' && imported!.evidence.some((it) => it.topic === 'pool' && it.array === subject))
      return inDoubt(play, { text: NOT_SIMULATED });
    const one = caseOf(cases, play.strike);
    if (!one || (failure === 'storage' && !part)) return play;
    const open = decidingIn(analysis, one).find(({ answered }) => !answered);
    if (part) return ofPart(setting, analysis, play, one, open);
    const verdict = one.cluster !== null && verdicts.find(({ cluster }) => cluster === one.cluster);
    if (!verdict) return play;
    if (failure === 'host') return ofHost(setting, play, verdict, open, waiting.has(one.cluster));
    return ofPatching(play, verdict, runsVmware(imported, verdict.cluster!));
  });
};
