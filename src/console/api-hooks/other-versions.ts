/** Lets the top bar and any view open the same datacenter on another version. */
import { use, useEffect, useRef, useState } from 'react';
import {
  fullName,
  type VersionOffer,
  type VersionOpened,
  type VersionRequest,
} from '../../simulation/domain/versions/other-versions.ts';
import { useClient } from './client.tsx';
import { useReplacement } from './commands.ts';
import { VersionsContext } from './versions-context.ts';

type Notify = (notice: {
  kind: 'info' | 'error';
  title: string;
  text: string;
  next?: string;
  action?: { label: string; run: () => void };
}) => void;

/**
 * Returns the versions offered for the open datacenter, or null until they are known. Finding them loads the file
 * reader, so it waits for `isWanted`.
 */
export const useVersionOffers = (isWanted = true): VersionOffer[] | null => {
  const files = use(VersionsContext);
  const { run } = useClient();
  const [found, setFound] = useState<{ run: typeof run; offers: VersionOffer[] } | null>(null);
  useEffect(() => {
    let isCurrent = true;
    if (isWanted)
      void files()
        .then(({ versions }) => versions.offers())
        // Ignores a failure: no version is then grayed out, and a click shows the reason.
        .then(
          (offers) => isCurrent && setFound({ run, offers }),
          () => {},
        );
    return () => void (isCurrent = false);
  }, [files, run, isWanted]);
  return found !== null && found.run === run ? found.offers : null;
};

/**
 * Returns a function that opens the datacenter on a version, injects `fault` if given, and resolves to whether it
 * opened. It notifies the user of errors and of actions that were not repeated.
 */
export const useOpenOnVersion = (notify: Notify): ((request: VersionRequest) => Promise<boolean>) => {
  const files = use(VersionsContext);
  const isOpening = useRef(false);
  const { mutateAsync } = useReplacement(async ({ keep, ...request }: VersionRequest & { keep: boolean }) =>
    (await files()).versions.open(request, keep),
  );
  const open = async (request: VersionRequest, keep: boolean): Promise<boolean> => {
    // The second half of a double-click would find the other datacenter open.
    if (isOpening.current) return false;
    isOpening.current = true;
    const opened = await mutateAsync({ ...request, keep }).catch(({ message }: Error): VersionOpened => ({
      ok: false,
      message,
    }));
    isOpening.current = false;
    const on = fullName(request.version);
    const title = `The datacenter was not opened on ${on}`;
    if (!opened.ok && opened.isNotKept)
      notify({
        kind: 'error',
        title,
        text: 'This browser cannot store the open datacenter.',
        next: 'Save it to a file first, or it will be lost when you open the other one.',
        action: { label: 'Open without keeping it', run: () => void open(request, false) },
      });
    else if (!opened.ok) notify({ kind: 'error', title, text: opened.message });
    else if (opened.refused)
      notify({ kind: 'error', title: `The failure could not be repeated on ${on}`, text: opened.refused });
    else if (opened.actionsLeft > 0 && keep)
      notify({
        kind: 'info',
        title: `Opened on ${on}, with your setup`,
        text: `Failures and other actions were not repeated. The datacenter that you left is kept with its history.${opened.figures ? ` ${opened.figures}` : ''}`,
        next: 'Choose its version in the top bar to return.',
      });
    else if (opened.figures) notify({ kind: 'info', title: `Opened on ${on}`, text: opened.figures });
    return opened.ok;
  };
  return (request) => open(request, true);
};
