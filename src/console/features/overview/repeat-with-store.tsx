/** Plays the same disaster again in a new branch, in which the datacenter has one more backup store. */
import { useState } from 'react';
import type { ActionArgs } from '../../../simulation/domain/actions.ts';
import { freeBranchName } from '../../../simulation/domain/replay/timeline.ts';
import { runInSequence } from '../../api-hooks/action-sequence.ts';
import { useClient } from '../../api-hooks/client.tsx';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { useBranchMutation } from '../../api-hooks/timeline.ts';
import type { DatacenterStore } from '../../store/datacenter-store.ts';
import { useDatacenter, useStore } from '../../store/hooks.tsx';
import { useNotOwner } from '../../store/selectors/rows.ts';
import { Button } from '../../ui/controls/button.tsx';
import { lastDisasterIn } from '../../view-models/disaster/current.ts';
import { focusSentence } from './overview-band.tsx';

/** The frame of a new branch can come before or after the reply. */
const shownBranch = (store: DatacenterStore, id: string): Promise<void> =>
  new Promise((resolve) => {
    const check = () => {
      const { branch, past } = store.getState();
      if (branch !== id || past !== null) return;
      stop();
      resolve();
    };
    const stop = store.subscribe(check);
    check();
  });

export function RepeatWithStore({ store: added }: { store: ActionArgs['addBackupStore'] }) {
  const [store, runAction, { report }] = [useStore(), useRunAction(), useClient()];
  const { mutateAsync: createBranch } = useBranchMutation('createBranch');
  const [isSent, setSent] = useState(false);
  const notOwner = useNotOwner();
  const isPossible = useDatacenter((state) => {
    const isNew = [...state.tables.stores.values()].every(({ name }) => name !== added.name);
    return isNew && !state.exercise;
  });
  const repeat = async () => {
    const state = store.getState();
    const disaster = lastDisasterIn(state)!;
    const before = disaster.at > 0 ? { asOf: disaster.at - 1 } : { asOf: 0, actions: 0 };
    const name = freeBranchName(`With ${added.name}`, state.branches);
    await shownBranch(store, (await createBranch({ body: { name, ...before } })).id);
    await runInSequence(runAction, [
      { name: 'addBackupStore', args: added },
      { name: 'injectFault', args: { fault: disaster.fault } },
    ]);
    focusSentence();
  };
  const press = () => {
    setSent(true);
    void repeat()
      .catch(report)
      .finally(() => setSent(false));
  };
  return (
    isPossible && (
      <Button icon="cloud" disabled={isSent || notOwner !== undefined} title={notOwner} onClick={press}>
        Repeat with a cloud backup
      </Button>
    )
  );
}
