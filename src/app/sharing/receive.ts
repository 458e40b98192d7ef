/** Checks shared content with the reader of its kind. */
import {
  asShared,
  refusedContent,
  type AcceptedContent,
  type RefusedContent,
  type SharedKind,
} from '../../console/sharing/shared-kind.ts';
import { askFiles } from '../../simulation/replay/files/client.ts';
import type { ReadShared, SharedContent } from '../../simulation/replay/files/shared-file.ts';
import { PARTS, type OpenedDialog } from '../parts.tsx';

export type Received = (SharedContent & AcceptedContent<OpenedDialog> & { ok: true }) | RefusedContent;

const sharedDatacenter: SharedKind = async (content) => {
  const read = await askFiles('read', [content.file]);
  if (!read.ok) return refusedContent(read.problems);
  return {
    open: (open) => open(read.scenario, null, read.past),
    greet: ({ exercise, isFirstVisit, notify, onOpen }) => {
      if (exercise || isFirstVisit) return;
      notify({
        kind: 'info',
        title: 'You are continuing where you left off',
        text: `This file still contains ${content.title} as it was shared.`,
        action: { label: 'Open it as it was shared…', run: () => onOpen(asShared(content)) },
        fades: true,
      });
    },
  };
};

const readByKind = async (content: SharedContent) => {
  const load = PARTS.map(({ sharedKinds }) => sharedKinds?.[content.kind]).find(Boolean);
  return (load ? await load() : sharedDatacenter)(content);
};

export const receiveShared = async (read: ReadShared): Promise<Received> => {
  if (!read.ok) return read;
  const accepted = await readByKind(read).catch(({ message }: Error): RefusedContent => ({
    ok: false,
    reason: message,
  }));
  return 'reason' in accepted ? accepted : { ...read, ...accepted };
};
