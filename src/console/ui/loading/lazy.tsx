/** Parts that have their own chunks, which are imported when they are first shown. */
import { lazy, useState, useSyncExternalStore, type ComponentType, type FC } from 'react';
import { createStore } from 'zustand/vanilla';
import { messageOf } from '../../../lib/message-of.ts';

/** A part could not be loaded. Unlike other errors of a part, it may be resolved by calling `load` again. */
export class NotLoaded extends Error {
  readonly load: () => Promise<unknown>;

  constructor(cause: unknown, load: () => Promise<unknown>) {
    super(messageOf(cause), { cause });
    this.name = 'NotLoaded';
    this.load = load;
  }
}

/** For `loadAllParts`. */
const loaders: (() => Promise<unknown>)[] = [];

/** Counts the parts that have been loaded. */
export const loadedParts = createStore(() => 0);

let firstPicture: Promise<void> | null = null;

/**
 * Delays the requests of parts that render before `picture` resolves. The first live picture then equals the still,
 * which the build draws with a promise that never resolves.
 */
export const holdParts = (picture: Promise<void>): void => {
  firstPicture = picture;
  void picture.then(() => (firstPicture = null));
};

export type LazyComponent<P> = FC<P> & {
  /** Preloads the component. */
  load: () => Promise<unknown>;
};

/** Returns a component that `load` fetches on demand. Once loaded, it renders without suspending. */
export const lazyComponent = <P extends object>(load: () => Promise<ComponentType<P>>): LazyComponent<P> => {
  let loaded: ComponentType<P> | null = null;
  let isFailed = false;
  const send = (after: Promise<void> | null = null) => {
    isFailed = false;
    const request = (after ? after.then(load) : load()).then(
      (part) => {
        loadedParts.setState((count) => count + 1);
        return (loaded = part);
      },
      (cause: unknown) => {
        isFailed = true;
        throw new NotLoaded(cause, loadOnce);
      },
    );
    // React caches the outcome of a lazy component, so each request needs its own.
    const Lazy = lazy(async () => ({ default: await request })) as ComponentType<P>;
    return { request, Lazy };
  };
  let last: ReturnType<typeof send> | null = null;
  const loadOnce = () => (last === null || isFailed ? (last = send()) : last).request;
  function LazyComponent(props: P) {
    // Chosen once per mount, because changing the component type would reset its state. After a failure no new request
    // is sent here: rendering the part again must show that failure.
    const [{ Part }] = useState(() => ({ Part: loaded ?? (last ??= send(firstPicture)).Lazy }));
    return <Part {...props} />;
  }
  loaders.push(loadOnce);
  return Object.assign(LazyComponent, { load: loadOnce });
};

/**
 * Lazily loads a value that a part can do without at first. The returned hook gives null until the value is loaded, and
 * then re-renders. The returned component goes where content is missing in the meantime: it renders nothing, but if the
 * chunk fails to load, the enclosing part reports the error.
 */
export const lazyValue = <T extends object>(load: () => Promise<T>) => {
  let loaded: T | null = null;
  const listeners = new Set<() => void>();
  const Missing = lazyComponent(async () => {
    loaded = await load();
    for (const listener of listeners) listener();
    return () => null;
  });
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    if (loaded === null) (firstPicture?.then(Missing.load) ?? Missing.load()).catch(() => {});
    return () => void listeners.delete(listener);
  };
  // Declared outside the hook, because the React Compiler would hoist it out of the scope of `loaded`.
  const current = () => loaded;
  const useLoaded = (): T | null => useSyncExternalStore(subscribe, current);
  return [useLoaded, Missing] as const;
};

/** Loads every part that was declared with `lazyComponent`, and those that they declare. Only tests do this. */
export const loadAllParts = async (): Promise<void> => {
  for (const load of loaders) await load();
};
