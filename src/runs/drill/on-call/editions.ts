/** A result names its night by an identity, which every word of the file changes. So each released edition stays as it is. */
import { FIRST_EDITION } from './first-edition.ts';
import { MOST_NAMED, PRESENT_EDITION, restartLimit, type Edition } from './night-file.ts';

export const SECOND_EDITION: Edition = {
  ...PRESENT_EDITION,
  moreChecks: restartLimit('No healthy virtual machine is restarted or loses its memory', MOST_NAMED),
};

/** The newest first. */
export const EDITIONS = [PRESENT_EDITION, SECOND_EDITION, FIRST_EDITION];
