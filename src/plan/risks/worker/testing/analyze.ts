/** Runs risk analyses synchronously, without a worker. */
import type { Scenario } from '../../../../simulation/domain/scenario.ts';
import type { Analysis, RisksJob } from '../../model/analysis.ts';
import { AnalysisAgenda } from '../agenda.ts';
import { savedAtStart } from '../job.ts';
import { createRiskTasks } from '../tasks.ts';
import { openForCases } from '../open.ts';
import { surveyOf } from '../survey.ts';

export const analyze = (job: RisksJob): Analysis => {
  const { open, answer } = createRiskTasks();
  const agenda = new AnalysisAgenda(open(job));
  for (let question = agenda.next(); question; question = agenda.next()) agenda.add(answer(question));
  return agenda.analysis(true);
};

export const singlesOf = (scenario: Scenario): Analysis =>
  analyze({ saved: savedAtStart(scenario), singlesOnly: true });

export const cellOf = ({ cases, cells }: Analysis, subject: string) =>
  cells[cases.findIndex((one) => one.subject === subject)]!;

/** Simulates only the loss of each host. */
export const hostsLostIn = (scenario: Scenario): Analysis => {
  const { testbed } = openForCases(savedAtStart(scenario));
  const survey = surveyOf(testbed, 0, true);
  const cells = survey.cases.map((one) => (one.kind === 'host' ? testbed.play(one) : null));
  return { ...survey, cells, weakPoints: [], isComplete: false };
};
