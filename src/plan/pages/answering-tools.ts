/** Connects the facts of an import to its stored files, for Risks, Options and the proposal. */
import type { LazyFiles } from '../../console/datacenters/lazy-files.ts';
import { changeDesign } from './change-design.ts';
import { importOf } from './kept-import.ts';
import type { AnsweringTools } from '../options/views/use-options.ts';
import { askFacts } from '../options/worker/client.ts';

export const answeringToolsOf = (files: LazyFiles): AnsweringTools => {
  const readKept = async () => (await importOf(await files()).catch(() => null)) ?? undefined;
  return {
    findQuestions: async (asked, watch) =>
      askFacts('findQuestions', [{ ...asked, kept: await readKept() }], watch),
    giveAnswers: (answers) => changeDesign(files, ({ answer }) => answer(answers)),
  };
};
