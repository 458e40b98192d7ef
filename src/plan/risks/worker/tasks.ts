/** What Risks calculates in a worker. A session opens a datacenter once, then plays the cases and remedies that it is sent. */
import type { RisksJob } from '../model/analysis.ts';
import type { RisksAnswer, RisksQuestion } from './agenda.ts';
import { openForCases } from './open.ts';
import { warmUp } from './rehearse.ts';
import { findRemedy } from './remedy.ts';
import { surveyOf } from './survey.ts';
import { worstPartsOf } from './worst-parts.ts';

export const createRiskTasks = () => {
  let opened: ReturnType<typeof openForCases> & { playsAll: boolean };
  return {
    open: ({ saved, singlesOnly = false, playsAll = false }: RisksJob) => {
      opened = { ...openForCases(saved), playsAll };
      return surveyOf(opened.testbed, saved.at, singlesOnly);
    },
    answer: (question: RisksQuestion): RisksAnswer => {
      const [{ testbed, variants, playsAll }, { place }] = [opened, question];
      if ('cases' in question)
        return {
          place,
          cells: question.cases.map((one) => (playsAll ? testbed.play(one) : testbed.judge(one))),
        };
      return { place, remedy: findRemedy(question.goals, question.reasons, testbed, variants) };
    },
    warmUp,
    worstPartsOf,
  };
};

export type RiskTasks = ReturnType<typeof createRiskTasks>;
