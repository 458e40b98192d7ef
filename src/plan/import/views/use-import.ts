/** Holds the files and choices of an import, and the result for them. Files are parsed again only when they change. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { ImportAnswer, ImportQuestion } from '../inventory/tasks.ts';
import type { InventorySource } from '../inventory/inventory.ts';
import { SUGGESTED, type ImportChoices, type ImportInput } from '../inventory/review.ts';

export type RequestImport = (question: ImportQuestion, signal: AbortSignal) => Promise<ImportAnswer>;

export const inventorySourceOf = (content: File): InventorySource => ({ name: content.name, content });

/** `first` is the result for `initial`, if its files have already been read. */
export const useImport = (requestImport: RequestImport, initial: ImportInput, first?: ImportAnswer) => {
  const [asked, setAsked] = useState(initial);
  const [shown, setShown] = useState(first ? { asked, answer: first } : null);
  const [failed, setFailed] = useState<{ asked: ImportInput; message: string } | null>(null);
  const { sources } = asked;
  const isPending = sources.length > 0 && shown?.asked !== asked && failed?.asked !== asked;

  const start = useEffectEvent((wanted: ImportInput, signal: AbortSignal) => {
    if (wanted.sources.length === 0 || shown?.asked === wanted) return;
    const read = shown?.asked.sources === wanted.sources ? shown.answer.inventory : wanted.sources;
    requestImport({ given: read, choices: wanted.choices }, signal).then(
      (answer) => signal.aborted || setShown({ asked: wanted, answer }),
      ({ message }: Error) => signal.aborted || setFailed({ asked: wanted, message }),
    );
  });
  useEffect(() => {
    const controller = new AbortController();
    start(asked, controller.signal);
    return () => controller.abort();
  }, [asked]);

  const setSources = (next: readonly InventorySource[]) => {
    if (next.length === 0) setShown(null);
    setAsked({ sources: next, choices: next.length === 0 ? SUGGESTED : asked.choices });
  };
  const isUnread = (source: InventorySource) =>
    Boolean(shown?.answer.inventory.files[shown.asked.sources.indexOf(source)]?.problem);
  return {
    ...asked,
    /** The latest result with the sources that it was made from. It stays until the next result arrives. */
    shown: shown && { ...shown.answer, sources: shown.asked.sources },
    isPending,
    failure: failed?.asked === asked ? failed.message : null,
    setSources,
    choose: (choices: ImportChoices) => setAsked({ sources, choices }),
    /** If no file could be read so far, the new files count as a retry and replace the old ones. */
    add: (...files: File[]) =>
      setAsked(({ sources: before, choices }) => ({
        sources: [...(before.every(isUnread) ? [] : before), ...files.map(inventorySourceOf)],
        choices,
      })),
  };
};

export type ImportState = ReturnType<typeof useImport>;
