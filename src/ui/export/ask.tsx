/** Shows the dialog of the door in a root of its own, so that it also opens where the window has broken down. */
import { createRoot } from 'react-dom/client';
import { DoorDialog } from './door-dialog.tsx';
import type { Outcome } from './let-out.ts';
import { deliver } from './deliver.ts';
import type { Goods, Parcel } from './parcel.ts';

/** Resolves once the dialog is gone, to what the user chose. Text has been copied by then. */
const chosenOf = (parcel: Parcel): Promise<Goods | null> =>
  new Promise((resolve) => {
    const root = createRoot(document.createElement('div'));
    const close = (goods: Goods | null) =>
      // React cannot remove a root while it handles one of its events.
      queueMicrotask(() => {
        root.unmount();
        resolve(goods);
      });
    root.render(<DoorDialog parcel={parcel} onChoose={close} onCopied={close} onClose={() => close(null)} />);
  });

const askNow = async (parcel: Parcel): Promise<Outcome> => {
  const goods = await chosenOf(parcel);
  if (goods === null) return 'canceled';
  if (!('text' in goods)) await deliver(goods);
  return 'sent';
};

let last: Promise<unknown> = Promise.resolve();

/** One question at a time: a script can write several files. */
export const ask = (parcel: Parcel): Promise<Outcome> => {
  const outcome = last.then(() => askNow(parcel));
  last = outcome.catch(() => {});
  return outcome;
};
