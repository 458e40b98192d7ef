import { expect, it } from 'vitest';
import { DRILLS } from '../../model/drills.ts';
import type { JournalEntry } from '../../../simulation/protocol/commands.ts';
import { solutionAttemptOf } from '../../drill/judge.ts';
import { bundledDrill } from '../../drill/testing/drills.ts';
import { sampleSize } from '../../../testing/sample-size.ts';
import { openExamRoom } from './testing/exam-room.ts';

it.each(DRILLS.slice(0, sampleSize(3, DRILLS.length)))(
  'given the drill $title, when a learner takes the steps of its solution in the console, then each variant scores 100',
  async ({ id }) => {
    const drill = bundledDrill(id);
    for (const variant of drill.variants.keys()) {
      const { actions, repairs, evidence = [], answers } = solutionAttemptOf(drill, variant);
      const room = await openExamRoom(drill, variant);
      await room.start();
      await room.wait();
      for (const step of [...repairs, ...evidence, ...(actions as JournalEntry[])].toSorted(
        (a, b) => a.at - b.at,
      )) {
        await room.advance(step.at - room.now());
        if ('repair' in step) await room.panel({ kind: 'repair', repair: step.repair });
        else if ('evidence' in step)
          await room.panel({ kind: 'evidence', evidence: step.evidence, of: step.of });
        else await room.window().order(step.name, step.args);
      }
      for (const [question, answer] of answers.entries())
        await room.panel({ kind: 'answer', question, answer: answer! });
      await room.panel({ kind: 'finish' });
      expect((await room.shown()).debrief?.verdict.score).toBe(100);
    }
  },
);
