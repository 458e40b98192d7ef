/** Plays the cases of one kind in a cluster, without fixes, and returns the failing parts of the worst. */
import { type ClusterMembers, worstCaseOf } from '../model/worst-case.ts';
import type { CaseKind, RisksJob } from '../model/analysis.ts';
import { risksOf } from './group.ts';
import { openForCases } from './open.ts';
import { surveyOf } from './survey.ts';

type WorstCaseQuestion = RisksJob & { kind: CaseKind; members: ClusterMembers };

export const worstPartsOf = ({ saved, kind, members }: WorstCaseQuestion): string[] => {
  const { testbed } = openForCases(saved);
  const survey = surveyOf(testbed, saved.at, kind !== 'pair');
  const { cases } = survey;
  const cells = cases.map((one) =>
    one.kind === kind && one.hosts.every((host) => members.hosts.has(host)) ? testbed.judge(one) : null,
  );
  const risks = risksOf([...cases.keys()], cases, cells);
  const analysis = { ...survey, cells, weakPoints: risks, isComplete: false };
  const worst = worstCaseOf(analysis, members, kind);
  return worst === null
    ? []
    : cases[worst].faults.map((it) => String(it.host ?? it.network ?? it.array ?? it.site));
};
