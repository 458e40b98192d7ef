/** The marks that Plan draws on its picture, as data, and the functions that derive them from an analysis. */
import type { Assumption, AssumptionTopic } from '../../../simulation/domain/import/assumptions.ts';
import {
  isSingle,
  type Analysis,
  type BrokenPart,
  type FailureCase,
  type CaseKind,
  type DownedItem,
} from '../../risks/model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { fixOf, type RiskSummary } from '../../risks/model/page/risk.ts';

/**
 * A part that can fail in a single failure case, or a virtual machine. `name` is the object's name, except that a path,
 * drive or adapter uses its host's, a controller its array's, and a witness its cluster's. A datacenter's only site has
 * an empty name. `which` is the network of an adapter, or the letter of a controller.
 */
export type PlanPart = {
  kind: Exclude<CaseKind, 'pair' | 'maintenance'> | 'vm';
  name: string;
  which?: string;
};

/** Without `name`, a mark applies to all parts of its kind. `cluster` limits it to that cluster's picture. */
export type RiskMark = Pick<PlanPart, 'kind'> &
  Partial<PlanPart> & { note?: string; cluster?: string | undefined };

export type RiskMarks = {
  /** Drawn as an amber triangle. */
  weak?: readonly RiskMark[];
  /** Drawn dashed in gray. */
  unknown?: readonly RiskMark[];
  /** Running machines that the files of an import do not list. */
  missing?: readonly Pick<Assumption, 'cluster' | 'count'>[];
  /** The parts that fail in the selected case. `down` has the machines that go down with them. */
  failing?: readonly RiskMark[];
  down?: readonly DownedItem[];
  /** The parts that are out of service at the analyzed moment. */
  broken?: readonly BrokenPart[];
  /** Drawn dashed in blue. */
  fix?: FixCandidate | null;
};

/** The props of the Map component that the app passes to Risks. `cluster` is null for the hosts outside of clusters. */
export type MarkedMapProps = { cluster: string | null; marks: RiskMarks; onChoose: (part: PlanPart) => void };

export const isAbout = (mark: RiskMark, { kind, name, which }: PlanPart): boolean =>
  mark.kind === kind && (mark.name ?? name) === name && (mark.which ?? which) === which;

/** Returns the parts that fail in a case. */
export const partsOfCase = ({ kind, hosts, faults: [fault] }: FailureCase): PlanPart[] => {
  const named = (name: unknown = '') => String(name);
  switch (kind) {
    case 'host':
    case 'pair':
    case 'maintenance':
      return hosts.map((name) => ({ kind: 'host', name }));
    case 'path':
    case 'drive':
      return [{ kind, name: hosts[0] }];
    case 'adapter':
      return [{ kind, name: hosts[0], which: named(fault.network) }];
    case 'controller':
      return [{ kind, name: named(fault.array), which: named(fault.controller) }];
    default:
      return [{ kind, name: named(fault[NAMED_BY[kind]]) }];
  }
};

const NAMED_BY = {
  array: 'array',
  site: 'site',
  siteLink: 'siteLink',
  switch: 'network',
  witness: 'cluster',
  directory: 'server',
} as const;

/** Returns the index of the single-failure case in which a part fails, or -1 if there is none. */
export const caseIndexOfPart = ({ cases }: Pick<Analysis, 'cases'>, part: PlanPart): number =>
  cases.findIndex((one) => isSingle(one) && partsOfCase(one).some((it) => isAbout(it, part)));

/** For each topic of an import's assumptions, the part of the picture that it leaves unknown. */
const UNKNOWN: Partial<Record<AssumptionTopic, RiskMark>> = {
  hosts: { kind: 'host' },
  'host-size': { kind: 'host' },
  'unlisted-hosts': { kind: 'host' },
  witness: { kind: 'witness' },
  directory: { kind: 'directory' },
  hardware: { kind: 'controller' },
  site: { kind: 'site', note: 'One site, assumed' },
  switches: { kind: 'switch' },
  paths: { kind: 'path' },
  'pool-drives': { kind: 'drive' },
  vsan: { kind: 'array', note: 'Not simulated' },
  s2d: { kind: 'array', note: 'The pool is not simulated' },
  array: { kind: 'array', note: 'Assumed' },
};

const PROPOSED_DRIVES: [AssumptionTopic, RiskMark] = ['vsan', { kind: 'drive' }];

const unknownIn = (assumptions: readonly Assumption[]): RiskMark[] =>
  [...Object.entries(UNKNOWN), PROPOSED_DRIVES].flatMap(([topic, mark]) =>
    assumptions
      .filter((one) => one.topic === topic && !one.answered)
      .flatMap(({ cluster, hosts }) => {
        const isOfHosts = mark.kind === 'host' || mark.kind === 'path' || mark.kind === 'drive';
        return isOfHosts && hosts ? hosts.map((name) => ({ ...mark, cluster, name })) : { ...mark, cluster };
      }),
  );

/**
 * Marks the witnesses that the import made up. Only Hyper-V clusters have a witness; other clusters get one so that
 * they can be simulated.
 */
const madeUpIn = ({ imported }: Analysis): RiskMark[] =>
  (imported?.evidence ?? []).flatMap(({ topic, cluster }) =>
    topic === 'vmware' || topic === 'other-platform' ? { kind: 'witness', cluster } : [],
  );

/**
 * Marks the parts whose failure alone leaves something down. If only unprotected machines stay down, those machines are
 * marked instead.
 */
const weakIn = ({ weakPoints, cases }: Analysis): RiskMark[] =>
  weakPoints
    .filter((point) => isSingle(point) && point.origin !== 'assumed')
    .flatMap(({ isUnprotected, machines, cases: places }): RiskMark[] =>
      isUnprotected
        ? machines.map((name) => ({ kind: 'vm', name }))
        : places.flatMap((caseIndex) => partsOfCase(cases[caseIndex])),
    );

/**
 * Returns the marks of an analysis. With `caseIndex`, they include that case's failing parts, the machines that go
 * down, and its tested fix.
 */
export const riskMarksOf = (analysis: Analysis, caseIndex: number | null = null): RiskMarks => {
  const { cases, cells, weakPoints, imported, broken = [] } = analysis;
  const assumptions = imported?.assumptions ?? [];
  return {
    weak: weakIn(analysis),
    unknown: [...unknownIn(assumptions), ...madeUpIn(analysis)],
    broken,
    missing: assumptions.filter(({ topic, answered }) => topic === 'missing-machines' && !answered),
    ...(caseIndex !== null && {
      failing: partsOfCase(cases[caseIndex]),
      down: cells[caseIndex]?.machines ?? [],
      fix: weakPoints.find((one) => one.cases.includes(caseIndex))?.remedy?.found ?? null,
    }),
  };
};

/**
 * Returns the marks for a risk of the page. If the risk's verdict comes from the imported files rather than the
 * simulation, the simulated failure is not marked.
 */
export const marksOfRisk = (analysis: Analysis, risk: RiskSummary | undefined): RiskMarks =>
  !risk || risk.state === 'waiting' || risk.isFromFiles
    ? riskMarksOf(analysis)
    : { ...riskMarksOf(analysis, risk.place), fix: fixOf(risk) };
