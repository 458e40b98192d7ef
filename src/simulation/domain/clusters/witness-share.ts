/**
 * A witness share is named by its path, as in the Configure Cluster Quorum wizard: `\\FS1\Witness`. The form of earlier
 * versions, "FS1 Witness", is also accepted in files and requests.
 */
import { NAME_PATTERN } from '../names.ts';

const SERVER = String.raw`[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}`;
const FOLDER = String.raw`[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()$&-]{0,79}`;

export const SHARE_PATTERN = new RegExp(String.raw`${NAME_PATTERN.source}|^\\\\${SERVER}\\${FOLDER}$`, 'u');

export const SHARE_RULE = String.raw`the path of a file share, such as \\FS1\Witness`;

/** Converts "FS1 Witness" to a path. A name without a space names no server, and stays as it is. */
export const sharePath = (written: string): string => {
  const space = written.indexOf(' ');
  return written.startsWith('\\') || space < 0
    ? written
    : `\\\\${written.slice(0, space)}\\${written.slice(space + 1)}`;
};

/** Returns the server of a share, or null if its name includes none. */
export const shareServerOf = (share: string): string | null =>
  /^\\\\([^\\]+)\\/.exec(sharePath(share))?.[1] ?? null;
