/** Plays the cases of one Risks tile, without fixes, and returns the failing parts of the case that the tile shows. */
import { riskSummaryOf } from '../model/page/risk.ts';
import { riskRowsOf, type ClusterMembers } from '../model/page/rows.ts';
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
  const [row] = riskRowsOf(analysis, [members]);
  const places = row.places.filter((place) => cells[place]);
  const worst = places.length > 0 ? riskSummaryOf(analysis, row, places, false).place : null;
  return worst === null
    ? []
    : cases[worst].faults.map((it) => String(it.host ?? it.network ?? it.array ?? it.site));
};
