/** The simulation, the pool and the prompt are roles of one worker script, so that they share the engine and the domain. */
import { expose } from 'comlink';
import { createService } from '../../lib/workers/service.ts';
import { serveSimulation } from '../../simulation/worker/serve.ts';
import { ADDITIONS, loadPrompt, SUBJECTS } from './subjects.ts';

/** Listens at once, because a message that arrives while the code is loading would otherwise be lost. */
const servePrompt = (): void => {
  const loaded = loadPrompt();
  addEventListener(
    'message',
    ({ data }) => void loaded.then((take) => take(data as never)).catch(reportError),
  );
};

export const serveAs = (name: string): void => {
  if (name === 'pool') expose(createService(SUBJECTS));
  else if (name === 'prompt') servePrompt();
  else serveSimulation(ADDITIONS);
};
