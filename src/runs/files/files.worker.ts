/** Reads and writes files beside the page: a large one takes seconds, and the page stays usable meanwhile. */
import { answer, type FileQuestion } from './answer.ts';

addEventListener('message', ({ data }: MessageEvent<FileQuestion>) => {
  // Only an error that is reported reaches the page, which would otherwise wait forever.
  answer(data).then((given) => postMessage(given), reportError);
});
