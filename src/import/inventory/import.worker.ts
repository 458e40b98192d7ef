/** Reads and converts inventories beside the page: a large workbook takes seconds. */
import { answer, type ImportQuestion } from './answer.ts';

addEventListener('message', ({ data }: MessageEvent<ImportQuestion>) => {
  answer(data).then((given) => postMessage(given), reportError);
});
