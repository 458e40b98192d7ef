/** Names in request bodies, checked by the same rules as in datacenter files. */
import {
  cleanLine,
  cleanName,
  isNameButInvisible,
  isReadable,
  isVisible,
  LINE_PATTERN,
  LINE_RULE,
  READABLE_RULE,
} from '../../domain/names.ts';
import { SHARE_PATTERN, SHARE_RULE } from '../../domain/clusters/witness-share.ts';
import { z } from './schema.ts';

const VISIBLE_WORDS = 'a name without invisible characters';

const LINE_WORDS = `a name: ${LINE_RULE}`;
/** Free text on one line. */
export const line = z
  .string({ error: LINE_WORDS })
  .overwrite(cleanLine)
  .regex(LINE_PATTERN, { error: LINE_WORDS })
  .refine((text) => !LINE_PATTERN.test(text) || isReadable(text), { error: READABLE_RULE });

const shareWords = ({ input }: { input?: unknown }): string =>
  isNameButInvisible(input) ? VISIBLE_WORDS : SHARE_RULE;
export const witnessShare = z
  .string({ error: shareWords })
  .overwrite(cleanName)
  .regex(SHARE_PATTERN, { error: shareWords })
  .refine(isVisible, { error: shareWords });

/**
 * The name of something that the request creates. Names of existing things are accepted exactly as they are, because earlier
 * versions stored names with spaces at the end.
 */
export const newName = (most: number) => {
  const error = `a name of 1 to ${most} characters`;
  return z
    .string({ error })
    .overwrite(cleanName)
    .min(1, { error })
    .max(most, { error })
    .refine(isVisible, { error: VISIBLE_WORDS })
    .refine((name) => name === '' || !isVisible(name) || isReadable(name), { error: READABLE_RULE });
};
