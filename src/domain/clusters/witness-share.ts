/**
 * A witness share is named by its path, as the Configure Cluster Quorum wizard asks for it: `\\FS1\Witness`. Files and
 * requests of earlier versions name the server and the share as one name, "FS1 Witness", and still may.
 */
import { NAME_PATTERN } from '../names.ts';

const SERVER = String.raw`[\p{L}\p{N}][\p{L}\p{N}._-]{0,62}`;
const FOLDER = String.raw`[\p{L}\p{N}][\p{L}\p{M}\p{N} ._()$&-]{0,79}`;

/** The earlier form stands first, so that the published pattern only gets wider. */
export const SHARE_PATTERN = new RegExp(String.raw`${NAME_PATTERN.source}|^\\\\${SERVER}\\${FOLDER}$`, 'u');

export const SHARE_RULE = String.raw`the path of a file share, such as \\FS1\Witness`;

/** One name without a space says nothing about its server, and stays as it is. */
export const sharePath = (written: string): string => {
  const space = written.indexOf(' ');
  return written.startsWith('\\') || space < 0
    ? written
    : `\\\\${written.slice(0, space)}\\${written.slice(space + 1)}`;
};

/** The server that it lies on, or null where its name does not say so. */
export const serverOf = (share: string): string | null =>
  /^\\\\([^\\]+)\\/.exec(sharePath(share))?.[1] ?? null;
