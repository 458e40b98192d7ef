/** Matches literal translations and phrases that are unclear out of context. No product text may contain them. */
export const UNCLEAR = new RegExp(
  String.raw`\b(${[
    'somebody',
    'nobody',
    'whoever',
    'by (itself|themselves)',
    'by force',
    'order it',
    'afresh',
    'anew',
    'can not',
    'stands? (still|by)',
    '(goes|runs|lives) on',
    'is gone',
    'gives? up',
    '(is|are) to be',
    '(what|who) (is|was) (told|left)',
  ].join('|')})\b`,
  'i',
);
