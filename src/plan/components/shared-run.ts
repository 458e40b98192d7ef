/** A calculation in the pool that all views of a datacenter share. It pauses while none of them is shown. */
import { useEffect, useEffectEvent } from 'react';
import { createStore, type StoreApi, useStore as useValueOf } from 'zustand';
import type { Watch } from '../../lib/watch.ts';
import { Audience } from '../../lib/browser/audience.ts';
import type { DatacenterStore } from '../../console/store/datacenter-store.ts';
import { remembered } from '../../lib/remembered.ts';
import { useStore } from '../../console/store/hooks.tsx';

type Run<Value> = {
  key: string;
  subject: string | undefined;
  stop: AbortController;
  value: Value | null;
  earlier: Value | null;
  error: string | null;
  isOver: boolean;
};

/** `key` identifies the input. While `subject` stays the same, the result for the last key is kept as `earlier`. */
export type RunRequest<Value> = {
  key: string;
  subject?: string;
  work: (watch: Watch<Value>) => Promise<Value>;
};

export class SharedRun<Value> {
  readonly audience = new Audience();
  readonly #runs = new WeakMap<DatacenterStore, StoreApi<Run<Value> | null>>();

  of(store: DatacenterStore): StoreApi<Run<Value> | null> {
    return remembered(this.#runs, store, () => createStore<Run<Value> | null>(() => null));
  }

  start(store: DatacenterStore, { key, subject, work }: RunRequest<Value>): void {
    const [run, stop] = [this.of(store), new AbortController()];
    const last = run.getState();
    last?.stop.abort();
    const earlier =
      subject !== undefined && last?.subject === subject ? (last.isOver ? last.value : last.earlier) : null;
    run.setState({ key, subject, stop, value: null, earlier, error: null, isOver: false }, true);
    const show = (change: Partial<Run<Value>>) => {
      if (!stop.signal.aborted) run.setState(change);
    };
    work({
      signal: stop.signal,
      whenSeen: this.audience.whenSeen,
      onProgress: (value) => show({ value }),
    }).then(
      (value) => show({ value, earlier: null, isOver: true }),
      ({ message }: Error) => show({ value: null, earlier: null, error: message }),
    );
  }
}

/** Without a request, nothing is started or shown. */
export const useSharedRun = <Value>(shared: SharedRun<Value>, request: RunRequest<Value> | undefined) => {
  const store = useStore();
  const last = useValueOf(shared.of(store));
  const [key, isWanted] = [request?.key, request !== undefined];
  const startIfNew = useEffectEvent(() => {
    if (request && shared.of(store).getState()?.key !== key) shared.start(store, request);
  });
  useEffect(() => (isWanted ? shared.audience.join() : undefined), [shared, isWanted]);
  useEffect(() => startIfNew(), [key]);
  const current = last?.key === key ? last : null;
  const isAlike = request?.subject !== undefined && last?.subject === request.subject;
  return {
    value: current?.value ?? null,
    earlier: isAlike ? (current || !last.isOver ? last.earlier : last.value) : null,
    error: current?.error ?? null,
    isOver: current?.isOver ?? false,
    retry: () => request && shared.start(store, request),
  };
};
