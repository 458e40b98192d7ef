/** Stores the draft of Setup with the setup that it began with, and reads it back. */
import { useEffect, useRef, useState } from 'react';
import type { Scenario } from '../../simulation/domain/scenario.ts';
import type { KeptDraft } from '../features/setup/kept-draft.ts';
import { typedDrafts, type SetupOrigin, type StoredDraft } from '../store/window/typed-drafts.ts';
import type { DatacenterFiles } from './datacenter-files.ts';
import { draftStore, startDraft } from './drafts.ts';
import { readSetup } from './save-setup.ts';
import type { EditedOption } from '../../simulation/domain/targets/options.ts';

/** What Setup opens with. `left` is the entry that `kept` was read from. */
export type SetupSession = {
  base: Scenario;
  origin: SetupOrigin | null;
  kept?: { draft: KeptDraft; note: string };
  left?: StoredDraft;
  /** `base` is this option, not today's setup. */
  option?: Omit<EditedOption, 'setup'> | undefined;
};

const BACK = 'Your unsaved changes are back.';

const leftSession = async (
  isWanted: (id: number, origin: SetupOrigin | null) => Promise<boolean>,
  takesOptions: boolean,
) => {
  for (const left of typedDrafts.getState().left) {
    if (left.kind !== 'setup' || !(await isWanted(left.id, left.origin))) continue;
    const file = await draftStore().fileOf(left.id);
    if (!file) continue;
    const [base, scenario, rest, option] = JSON.parse(await file.text()) as [
      Scenario,
      Scenario,
      object,
      SetupSession['option'],
    ];
    if (option && !takesOptions) continue;
    return { base, origin: left.origin, left, option, kept: { draft: { ...rest, scenario }, note: BACK } };
  }
  return null;
};

/** Returns the option or the draft that was asked for, or else a draft that was left for the open datacenter, or else its setup. */
export const sessionFor = async (
  files: DatacenterFiles,
  { draft, option }: { draft: number | undefined; option: EditedOption | undefined },
): Promise<SetupSession> => {
  if (option) {
    const { setup, ...named } = option;
    return { ...(await readSetup(files)), base: setup, option: named };
  }
  const isWanted = async (id: number, origin: SetupOrigin | null) =>
    draft === undefined ? origin !== null && files.mine.continues(origin) : id === draft;
  return (await leftSession(isWanted, draft !== undefined)) ?? readSetup(files);
};

/** A large setup has megabytes, and a key that is typed into a cell does not change it. */
const blobs = new WeakMap<Scenario, Blob>();
const blobOf = (scenario: Scenario): Blob =>
  blobs.get(scenario) ?? blobs.set(scenario, new Blob([JSON.stringify(scenario)])).get(scenario)!;

/** `discard` and `close` are for a draft that was saved or given up. If Setup ends in any other way, the draft is offered back. */
export const useStoredDraft = ({ base, origin, left, option }: SetupSession, onClose: () => void) => {
  const [writer] = useState(() => {
    const started = startDraft();
    if (left) started.takeOver(left);
    return started;
  });
  const [isStored, setStored] = useState(true);
  const isClosed = useRef(false);
  useEffect(() => writer.leave, [writer]);
  const discard = () => {
    isClosed.current = true;
    return writer.discard();
  };
  return {
    isStored,
    onDraft: (draft: KeptDraft | null) => {
      if (!draft || isClosed.current) return void writer.discard();
      const { scenario, ...rest } = draft;
      const content = new Blob([
        '[',
        blobOf(base),
        ',',
        blobOf(scenario),
        ',',
        JSON.stringify(rest),
        option ? `,${JSON.stringify(option)}` : '',
        ']',
      ]);
      void writer.write({ kind: 'setup', name: scenario.name, origin }, content).then(setStored);
    },
    discard,
    close: () => {
      void discard();
      onClose();
    },
  };
};
