/** The text that follows the name of a problem's object, with the parts that a headline or a plan uses separately. */

export type ProblemPredicate = {
  /** The whole text. With the name before it, it makes a sentence. */
  text: string;
  /** The two halves of a text with a colon. `detail` can stand alone. */
  gist?: string;
  detail?: string;
  /** The plural text, if several objects with this problem are named together. */
  ofSeveral?: string;
};

export const withDetail = (gist: string, detail: string): ProblemPredicate => ({
  text: `${gist}: ${detail}`,
  gist,
  detail,
});

export const NO_POWER: ProblemPredicate = { text: 'has no power', ofSeveral: 'have no power' };
