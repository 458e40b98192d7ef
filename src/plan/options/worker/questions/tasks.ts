/** Tries and applies the answers to an import's facts in a worker. Apart from Options, whose first prices need no reader of inventories. */
import type { Inquiry, InquiryJob } from '../../model/questions/inquiry.ts';
import { readKept, withAnswers } from './answered.ts';
import { inquire } from './inquire.ts';

type Pause = { share: number; resume: () => void };

/** Yields its progress after each trial. */
async function* findQuestions({ kept, ...asked }: InquiryJob): AsyncGenerator<number, Inquiry | null> {
  let paused = Promise.withResolvers<Pause>();
  const pause = (share: number) => new Promise<void>((resume) => paused.resolve({ share, resume }));
  const found = inquire({ ...asked, origin: await readKept(kept) }, pause).then((inquiry) => ({ inquiry }));
  for (;;) {
    const step = await Promise.race([found, paused.promise]);
    if ('inquiry' in step) return step.inquiry;
    paused = Promise.withResolvers();
    yield step.share;
    step.resume();
  }
}

export const factTasks = { findQuestions, withAnswers };
