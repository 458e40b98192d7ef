/** Stores this browser's single drill draft. All windows share it; without storage, it lasts as long as the page. */
import { useSyncExternalStore } from 'react';
import { DRAFT_FORMAT, NEW_DRAFT, type Draft } from '../../model/draft.ts';
import { convertedDraft } from '../../model/earlier-formats.ts';

/** `isOpen` is true while the editor is shown. */
type DraftSnapshot = { draft: Draft | null; isOpen: boolean; isStored: boolean };

const NONE: DraftSnapshot = { draft: null, isOpen: false, isStored: true };

const key = () => `failover-lab draft ${new URL('.', document.baseURI).pathname}`;

const listeners = new Set<() => void>();
let cached = NONE;
/** The text last read from or written to storage. `cached` is at least as new. */
let cachedText: string | null = null;

const parseSnapshot = (text: string | null): DraftSnapshot => {
  const { draft, isOpen } = JSON.parse(text ?? '{}') as Partial<DraftSnapshot>;
  return draft?.format === DRAFT_FORMAT
    ? { ...NONE, draft: convertedDraft({ ...NEW_DRAFT, ...draft }), isOpen: !!isOpen }
    : NONE;
};

const current = (): DraftSnapshot => {
  try {
    const text = localStorage.getItem(key());
    if (text === cachedText) return cached;
    cachedText = text;
    cached = parseSnapshot(text);
  } catch {
    // Storage is blocked or damaged, so keep the draft in memory.
  }
  return cached;
};

const writeDraft = (draft: Draft | null, isOpen: boolean): void => {
  cached = { draft, isOpen, isStored: true };
  try {
    const text = JSON.stringify({ draft, isOpen });
    localStorage.setItem(key(), text);
    cachedText = text;
  } catch {
    cached = { ...cached, isStored: false };
  }
  for (const listener of listeners) listener();
};

/** Opens the editor with this draft, which replaces the current one. */
export const openDraft = (draft: Draft): void => writeDraft(convertedDraft(draft), true);

export const closeDraft = (): void => writeDraft(current().draft, false);

export const discardDraft = (): void => writeDraft(null, false);

export const changeDraft = (changes: Partial<Draft>): void => {
  const { draft, isOpen } = current();
  if (draft) writeDraft({ ...draft, ...changes }, isOpen);
};

const subscribe = (changed: () => void) => {
  listeners.add(changed);
  addEventListener('storage', changed);
  return () => {
    listeners.delete(changed);
    removeEventListener('storage', changed);
  };
};

export const useDrillDraft = (): DraftSnapshot => useSyncExternalStore(subscribe, current);
