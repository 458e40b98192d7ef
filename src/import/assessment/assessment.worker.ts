/** Reads and assesses a table beside the page: a large one takes seconds. */
import { answer } from './answer.ts';
import type { Question } from './question.ts';

addEventListener('message', ({ data }: MessageEvent<Question>) => {
  // Only an error that is reported reaches the page, which would otherwise wait forever.
  answer(data).then((given) => postMessage(given), reportError);
});
