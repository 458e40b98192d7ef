/** Reads and writes files beside the page: a large one takes seconds, and the page stays usable meanwhile. */
import { answer, type FileQuestion } from './answer.ts';

addEventListener('message', ({ data }: MessageEvent<FileQuestion>) => {
  void answer(data).then((given) => postMessage(given));
});
