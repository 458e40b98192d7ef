/**
 * Gets the first answers ready while a visitor looks at the picture. Loading and compiling their code takes longer than
 * calculating them for a small datacenter. The simulation's worker already has the code of the forecasts.
 */
import type { QueryClient } from '@tanstack/react-query';
import { sharedPool } from '../../lib/workers/shared-pool.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import { idle } from '../../console/ui/loading/idle.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import { savesData } from '../../simulation/worker/client/saves-data.ts';
import { loadView } from '../routing/view.tsx';
import { provideAnswer } from '../../console/api-hooks/use-current.ts';

/** A larger datacenter would keep the worker busy for longer than the rehearsal saves. */
const MAX_REHEARSED_VMS = 50;

const rehearseRisks = async (link: Link, store: DatacenterStore): Promise<void> => {
  if (store.getState().tables.vms.size > MAX_REHEARSED_VMS) return;
  const { savedFile } = await import('../../simulation/replay/files/to-saved-file.ts');
  const saved = await link.ask('saved', { withState: true });
  if (saved.ok)
    await sharedPool().prepare('risks', 'warmUp', [savedFile(saved.value.scenario, saved.value.past)]);
};

/** Virtual Machines opens with this forecast. It is shown as long as nothing has happened since. */
const prepareForecast = async (link: Link, store: DatacenterStore, queries: QueryClient): Promise<void> => {
  const state = store.getState();
  const host = state.tables.vms.values().next().value?.lastHost;
  if (!host || state.tables.vms.size > MAX_REHEARSED_VMS || state.past) return;
  const reply = await link.ask('restartForecast', { host, mayBeRough: false });
  if (reply.ok && reply.value) provideAnswer(queries, state, ['restarts', host], reply.value);
};

/** One worker of the pool loads the engine, and the code of the most common questions. */
const prepareWorker = async (link: Link, store: DatacenterStore): Promise<void> => {
  const pool = sharedPool();
  await Promise.all([pool.prepare('risks'), rehearseRisks(link, store)]);
  await Promise.all(['table', 'options', 'files', 'whatIf'].map((subject) => pool.prepare(subject)));
};

export const prepareAnswers = async (
  link: Link,
  store: DatacenterStore,
  queries: QueryClient,
): Promise<void> => {
  if (savesData()) return;
  const worker = idle().then(() => prepareWorker(link, store));
  const steps = [
    () => import('../dialogs/dialogs.tsx'),
    () => import('../../console/features/faults/fault-dialog.tsx'),
    () => loadView('weak-points'),
    () => loadView('virtual-machines'),
    () => prepareForecast(link, store, queries),
  ];
  const page = async () => {
    for (const step of steps) await idle().then<unknown>(step);
  };
  await Promise.all([worker, page()]);
  performance.mark('answers prepared');
};
