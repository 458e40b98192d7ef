/** Prices fixes beside the page. */
import { answerInWorker } from '../../../threads/ask-once.ts';
import { answer } from './answer.ts';

answerInWorker(answer);
