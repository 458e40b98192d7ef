/** The outcomes of a design: those of the one outcome function, and what the files of an import add to them. */
import { StagedSetup } from '../../risks/worker/staged-setup.ts';
import { type ImportFindings, staysDown, longestMs } from '../../risks/model/analysis.ts';
import { worstOutcomeOf } from '../model/judge.ts';
import {
  FAILURES,
  type FailureKind,
  type FailureOutcome,
  type FailureOutcomes,
  partOf,
} from '../model/table.ts';
import { ofUnsimulatedDisks } from './local-disks.ts';
import { analysisOf, verdictsOnVmware } from './on-vmware.ts';
import { CAUSES, readerOf, unharmed, WITHOUT_SPARE } from './read-play.ts';
import type { World } from '../../../simulation/engine/kernel/world.ts';
import type { Scenario } from '../../../simulation/domain/scenario.ts';
import type { Vm } from '../../../simulation/domain/records/virtual-machines.ts';
import type { FigureName } from '../../../simulation/domain/business-figures/money.ts';
import { figureMs } from '../../../simulation/domain/business-figures/figures.ts';
import { figuresIn } from '../../../simulation/engine/business/figures/figures.ts';
import { hoursLostIn } from './hours-lost.ts';
import { type InventoryGap, blindSpots, verdictScopeOf, gapsOfHa } from '../../risks/model/gaps.ts';
import { singleLinksIn, onLocalDisks, runsVmware, importedIn } from '../../risks/worker/imported.ts';
import { isServing } from '../../../simulation/domain/machines/vm-status.ts';
import { vmsLackingCapacity } from '../../../simulation/domain/import/evidence.ts';
import { assumes } from './invented.ts';
import { exceededLimitIn } from './limits.ts';
import { runToCompletion } from '../../../lib/slices.ts';

/** A design at the instant of its failures. */
export type PlayedDesign = { world: World; origins: Scenario; imported: ImportFindings | undefined };

const untilRepair = (world: World, down: readonly Vm[], repair: FigureName): Partial<FailureOutcome> => {
  const ms = figureMs(figuresIn(world), repair);
  const workingHours = hoursLostIn(world)(down.map(({ id }) => ({ vm: id, ms })));
  return { downtimeMs: ms, waitsFor: 'hardware', assumed: [repair], machines: down.length, workingHours };
};

/** Returns what the imported files lack to judge a host failure. */
export const gapsIn = ({ clusters }: World, imported: ImportFindings | undefined): InventoryGap[] =>
  imported
    ? Object.values(clusters).flatMap(({ name }) => blindSpots(verdictScopeOf(analysisOf(imported), name)))
    : [];

const singleLinkOutcomes = (
  { world, imported }: PlayedDesign,
  kind: FailureKind,
  isOnVmware: boolean,
): FailureOutcome[] =>
  singleLinksIn(imported).flatMap(({ topic, hosts = [], vms }) => {
    const down = Object.values(world.vms).filter(
      (vm) =>
        isServing(vm) && hosts.includes(world.hosts[vm.lastHost].name) && (vms?.includes(vm.name) ?? true),
    );
    const part = topic === 'one-uplink' ? 'adapter' : 'path';
    const words = { note: WITHOUT_SPARE[part]!, cause: CAUSES[part]! };
    // The only path also fails with its switch.
    const isHit =
      part === 'adapter' ? kind === 'host' : isOnVmware && (kind === 'host' || kind === 'storage');
    return down.length > 0 && isHit
      ? { ...unharmed(kind), ...untilRepair(world, down, 'networkPathMinutes'), ...words }
      : [];
  });

/** The player could show only what happens on Hyper-V. */
const byFiles = (outcome: FailureOutcome, figures: Partial<FailureOutcome>): FailureOutcome => {
  const { services: _, ...played } = outcome;
  return { ...played, shown: null, ...figures };
};

/** Returns the outcomes of host failures or of patching if the clusters that run VMware stay on it. */
const stayingOnVmware = (design: PlayedDesign, each: readonly FailureOutcome[]): FailureOutcome[] => {
  const { world, imported } = design;
  const ofHosts = each.filter(({ shown }) => shown && !shown.strike.part);
  const verdicts = verdictsOnVmware(
    design,
    ofHosts.map(({ shown }) => shown!),
  );
  return each.map((outcome) => {
    const { shown, assumed } = outcome;
    const verdict =
      ofHosts.includes(outcome) && verdicts.find(({ cluster }) => cluster === shown!.failure.cluster);
    if (!verdict) return outcome;
    const { cluster, survives, cases } = verdict;
    const isShown = ofHosts.some((it) => it.shown!.failure.cluster === cluster && it.assumed.length > 0);
    const { cell } = cases.find(({ failure }) => failure === shown!.failure)!;
    if ((survives === false && isShown) || cell.machines.some(staysDown)) return outcome;
    if (survives === null) {
      const gap = gapsOfHa(verdictScopeOf(analysisOf(imported!), cluster)).at(0);
      return byFiles(outcome, { downtimeMs: null, assumed: [], note: 'cannot tell', ...(gap && { gap }) });
    }
    const down = Object.values(world.vms).filter(({ name }) => cell.machines.some((it) => it.name === name));
    if (!survives)
      return byFiles(outcome, { ...untilRepair(world, down, 'serverStopsMinutes'), cause: CAUSES.memory! });
    if (assumed.length === 0 || cell === shown!.cell) return outcome;
    const ms = longestMs(cell.machines);
    const workingHours = hoursLostIn(world)(down.map(({ id }) => ({ vm: id, ms })));
    return byFiles(outcome, {
      downtimeMs: ms,
      waitsFor: 'restart',
      assumed: [],
      note: null,
      cause: 'they have to restart',
      workingHours,
    });
  });
};

/** Returns the failure of the files that no case shows, or that they are too little to judge. */
const beyondPlay = (
  { world, imported }: PlayedDesign,
  played: FailureOutcome,
  isOnVmware: boolean,
): FailureOutcome[] => {
  const { kind, assumed } = played;
  const adding = (figures: Partial<FailureOutcome>) => [{ ...unharmed(kind), ...figures }];
  if (!Object.values(world.vms).some(isServing)) return adding({ downtimeMs: null, note: 'no machine runs' });
  if (imported === undefined) return [];
  if (kind === 'storage' && imported.evidence.some(({ topic }) => topic === 'pool'))
    return adding({ downtimeMs: null, note: 'not simulated' });
  const [vms, local] = [Object.values(world.vms), onLocalDisks(imported)];
  const exposed = vms.filter((vm) => local.has(vm.name) && isServing(vm) && !vm.replica);
  if (kind === 'array' && exposed.length > 0) return adding(ofUnsimulatedDisks(world, exposed));
  if (kind !== 'host' || assumed.includes('serverStopsMinutes')) return [];
  // On VMware, the verdict covers the machines that do not fit on Hyper-V.
  const waiting = vmsLackingCapacity(
    imported.evidence.filter((it) => !isOnVmware || !runsVmware(imported, it.cluster)),
  );
  const unplaced = vms.filter(({ name }) => waiting.has(name));
  if (unplaced.length > 0)
    return adding({
      ...untilRepair(world, unplaced, 'serverStopsMinutes'),
      note: 'too little memory',
      cause: CAUSES.memory!,
    });
  const gap = gapsIn(world, imported).at(0);
  const note = assumes(imported, 'missing-machines') ? 'files lack machines' : 'cannot tell';
  return gap ? adding({ downtimeMs: null, gap, note }) : [];
};

/** The real datacenter has a copy that was not played, which can only shorten the outage. */
const boundOf = (
  { world, imported }: PlayedDesign,
  { kind, waitsFor }: FailureOutcome,
): Partial<FailureOutcome> | null => {
  const shows = (wanted: string) => imported?.evidence.some(({ topic }) => topic === wanted);
  if (kind === 'site' && shows('several-sites') && Object.keys(world.sites).length < 2)
    return { note: 'as one site', isUpperBound: true };
  return kind === 'storage' && waitsFor === 'hardware' && shows('mirrored')
    ? { note: 'without the mirror', isUpperBound: true }
    : null;
};

/** Returns the worst of the outcomes of one kind, with all that an import adds to it. */
const worstIn = (
  design: PlayedDesign,
  kind: FailureKind,
  each: readonly FailureOutcome[],
  isOnVmware: boolean,
): FailureOutcome => {
  const cases = [
    ...each.toSorted((a, b) => +!a.isOfLocalDisks - +!b.isOfLocalDisks || b.machines - a.machines),
    unharmed(kind),
  ];
  const played = worstOutcomeOf(cases);
  const beyond = beyondPlay(design, played, isOnVmware);
  const worst = worstOutcomeOf([
    ...(kind === 'array' ? [...beyond, played] : [played, ...beyond]),
    ...singleLinkOutcomes(design, kind, isOnVmware),
  ]);
  const bound = boundOf(design, worst);
  const services =
    bound && worst.services?.map((it) => ({ ...it, cases: it.cases.map((one) => ({ ...one, ...bound })) }));
  const excess =
    kind === 'host' && !worst.assumed.includes('serverStopsMinutes') && exceededLimitIn(design, isOnVmware);
  const others = Map.groupBy(
    cases.filter((it) => partOf(it) !== partOf(worst)),
    partOf,
  );
  const otherParts = Array.from(others.values(), worstOutcomeOf);
  return { ...worst, ...bound, ...(services && { services }), ...(excess && { excess }), otherParts };
};

/** The failures of a design are played one after another, so only the last one is kept. */
let last: StagedSetup | undefined;

/** Plays each case of a kind, yielding after each. Returns the worst outcome and all outcomes. */
export function* playing(
  setup: Scenario,
  kind: FailureKind,
): Generator<void, { worst: FailureOutcome; each: FailureOutcome[] }> {
  const staged = (last = last?.setup === setup ? last : new StagedSetup(setup));
  const { world } = staged.day;
  const design = { world, origins: setup, imported: importedIn(world, setup) };
  const read = readerOf(staged, kind, design.imported);
  const each = (yield* staged.playCases(kind)).map(read);
  const worst = worstIn(design, kind, each, false);
  if (kind === 'site')
    return { worst: { ...worst, attack: (yield* staged.playCases('ransomware')).map(read).at(0) }, each };
  if (kind === 'array' || !design.imported?.evidence.some(({ topic }) => topic === 'vmware'))
    return { worst, each };
  const staying = kind === 'storage' ? each : stayingOnVmware(design, each);
  return { worst: { ...worst, onVmware: worstIn(design, kind, staying, true) }, each };
}

/** Returns the worst outcomes of any setup. */
export const outcomesIn = (setup: Scenario): FailureOutcomes =>
  Object.fromEntries(
    FAILURES.map((kind) => [kind, runToCompletion(playing(setup, kind)).worst]),
  ) as FailureOutcomes;
