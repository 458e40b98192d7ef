/** The simulation and the pool are two roles of one worker script, so that the build has only one copy of the engine. */
import { expose } from 'comlink';
import { createService } from '../../lib/workers/service.ts';
import { serveSimulation } from '../../simulation/worker/serve.ts';
import { ADDITIONS, SUBJECTS } from './subjects.ts';

export const serveAs = (name: string): void =>
  name === 'pool' ? expose(createService(SUBJECTS)) : serveSimulation(ADDITIONS);
