/** The collected results, and what becomes of files that are added or dropped. */
import { useMutation, useQuery } from '@tanstack/react-query';
import { useEffect, useEffectEvent, useRef } from 'react';
import type { Intake, ResultRow } from '../../../domain/learn/result.ts';
import { OWN_QUERY } from './own-query.ts';

export type ResultsDesk = {
  list: () => Promise<{ rows: ResultRow[]; isStored: boolean }>;
  /** Also checks the results whose drill has arrived since. */
  add: (files: readonly File[]) => Promise<Intake>;
  remove: (ids: readonly number[]) => Promise<void>;
};

export const useResults = (desk: ResultsDesk, dropped: readonly File[]) => {
  const { data, refetch } = useQuery({ queryKey: ['results'], queryFn: desk.list, ...OWN_QUERY });
  const adding = useMutation({ mutationFn: desk.add, onSettled: () => refetch() });
  const removing = useMutation({
    mutationFn: desk.remove,
    onMutate: adding.reset,
    onSettled: () => refetch(),
  });
  const hasBegun = useRef(false);
  const begin = useEffectEvent(() => {
    if (!hasBegun.current) adding.mutate(dropped);
    hasBegun.current = true;
  });
  const onDrop = useEffectEvent((event: DragEvent) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    // The window would take a single damaged file for a datacenter.
    event.stopImmediatePropagation();
    adding.mutate(files);
  });
  useEffect(() => {
    begin();
    addEventListener('drop', onDrop, true);
    return () => removeEventListener('drop', onDrop, true);
  }, []);
  return { rows: data?.rows ?? [], isStored: data?.isStored ?? true, adding, removing };
};
