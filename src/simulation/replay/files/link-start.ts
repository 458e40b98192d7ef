/**
 * The prefix of a link to a datacenter. It has its own file, because every visit checks for it but few need the link
 * parser.
 */
export const LINK_START = '#datacenter=';

export const DRILL_START = '#drill=';

export const AGENDA_START = '#agenda=';

export const isLink = (hash: string): boolean => /^#(datacenter|drill|agenda)=/.test(hash);

/** Followed by the id of a question. */
export const QUESTION_START = '#question=';

/** Follows the datacenter in the link of a report, with the millisecond at which the replay begins. */
export const REPLAY_MARK = '&replay=';
