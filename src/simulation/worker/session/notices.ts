/** The notices that tell the user about problems with opening, running or storing the datacenter. */
import type { SessionContext } from './context.ts';

export const BEYOND_REPAIR =
  'The datacenter that was stored in this browser was damaged and could not be opened.';
export const COPY_SAVED_NOTICE = 'A copy of the datacenter as it was stored is under File, Open.';

// These two only begin a notice. The recorder adds what happens on a reload.
export const NOT_STORED = 'This browser cannot store data for this page';
export const COPY_NOT_SAVED_NOTICE =
  'Nothing is stored for now, because that would overwrite a datacenter that could not be opened';

const MAX_NOTICES = 5;

/**
 * Notifies the user that an action in the datacenter's file was refused. Old notices are dropped, since there can be
 * many.
 */
export const reportRefusal = (ctx: SessionContext, sentence: string): void => {
  ctx.notices = [...ctx.notices, sentence].slice(-MAX_NOTICES);
  ctx.noticed();
};

/** Returns all notices and the recorder's current problem as one text, or null if there are none. */
export const noticeText = ({ notices, recorder }: SessionContext): string | null => {
  const all = [...notices, recorder.trouble()].filter((notice) => notice !== null);
  return all.length > 0 ? all.join(' ') : null;
};
