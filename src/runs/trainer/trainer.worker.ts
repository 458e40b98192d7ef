/** Plays drafts and results beside the page, which stays usable meanwhile. */
import { answer, type TrainerQuestion } from './answer.ts';

addEventListener('message', ({ data }: MessageEvent<TrainerQuestion>) => {
  answer(data).then((given) => postMessage(given), reportError);
});
