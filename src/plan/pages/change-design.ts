import { trackChange, type LazyFiles } from '../../console/datacenters/lazy-files.ts';
import type { AppliedChanges } from './applied-changes.ts';
import type { WindowTools } from '../../console/routing/slots.ts';
import type { FixCallbacks } from '../risks/views/applying.tsx';
import { ownKeyOf } from '../options/model/option.ts';

const loadChanges = async (files: LazyFiles): Promise<AppliedChanges> =>
  (await import('./applied-changes.ts')).createAppliedChanges(await files());

/** Runs a change of design from Plan, which Undo then reverts. */
export const changeDesign = <T>(
  files: LazyFiles,
  change: (changes: AppliedChanges) => Promise<T>,
): Promise<T> => trackChange(loadChanges(files).then(change));

export const fixCallbacksOf = ({ files, goTo }: Pick<WindowTools, 'files' | 'goTo'>): FixCallbacks => ({
  apply: (trial) => changeDesign(files, ({ apply }) => apply(trial)),
  saveOption: async (option) => {
    const saved = await changeDesign(files, ({ saveOption }) => saveOption(option));
    goTo('cost', null, ownKeyOf(option.name));
    return saved;
  },
  takeBack: async () => (await files()).designs.takeBack(),
  canTakeBack: async () => (await files()).designs.canTakeBack(),
});
