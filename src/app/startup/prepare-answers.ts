/**
 * Gets the first answers ready while a visitor looks at the picture. Loading and compiling their code takes longer than
 * calculating them for a small datacenter. The simulation's worker already has the code of the forecasts.
 */
import { sharedPool } from '../../lib/workers/shared-pool.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import { idle } from '../../console/ui/loading/idle.ts';
import type { Link } from '../../simulation/worker/client/link.ts';
import { savesData } from '../../simulation/worker/client/saves-data.ts';
import { loadView } from '../routing/view.tsx';

/** A larger datacenter would keep the worker busy for longer than the rehearsal saves. */
const MAX_REHEARSED_VMS = 50;

const rehearseRisks = async (link: Link, store: DatacenterStore): Promise<void> => {
  if (store.getState().tables.vms.size > MAX_REHEARSED_VMS) return;
  const { savedFile } = await import('../../simulation/replay/files/to-saved-file.ts');
  const saved = await link.ask('saved', { withState: true });
  if (saved.ok)
    await sharedPool().prepare('risks', 'warmUp', [savedFile(saved.value.scenario, saved.value.past)]);
};

/** Hosts and Virtual Machines open with a forecast, which takes several times as long when its code first runs. */
const rehearseForecast = async (link: Link, store: DatacenterStore): Promise<void> => {
  const { vms } = store.getState().tables;
  const host = vms.values().next().value?.lastHost;
  if (host && vms.size <= MAX_REHEARSED_VMS) await link.ask('restartForecast', { host, mayBeRough: true });
};

/** One worker of the pool loads the engine, and the code of the most common questions. */
const prepareWorker = async (link: Link, store: DatacenterStore): Promise<void> => {
  const pool = sharedPool();
  await Promise.all([pool.prepare('risks'), rehearseRisks(link, store)]);
  await Promise.all(['cost', 'files', 'whatIf'].map((subject) => pool.prepare(subject)));
};

export const prepareAnswers = async (link: Link, store: DatacenterStore): Promise<void> => {
  if (savesData()) return;
  const worker = idle().then(() => prepareWorker(link, store));
  const steps = [
    () => import('../dialogs/dialogs.tsx'),
    () => import('../../console/features/faults/fault-dialog.tsx'),
    () => loadView('weak-points'),
    () => rehearseForecast(link, store),
  ];
  const page = async () => {
    for (const step of steps) await idle().then<unknown>(step);
  };
  await Promise.all([worker, page()]);
  performance.mark('answers prepared');
};
