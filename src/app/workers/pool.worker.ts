/** Entry point of the pool's workers. */
import { expose } from 'comlink';
import { createService } from '../../lib/workers/service.ts';
import { SUBJECTS } from './subjects.ts';

expose(createService(SUBJECTS));
