/** `npm run size` checks these in the build, and a journey the first two in a browser. Sizes are compressed bytes. */
export const LIMITS = {
  /** Scripts and style sheets before the live picture. */
  requests: 40,
  /** The script among them. */
  script: 500_000,
  /** Every visitor downloads all scripts in the end. */
  allScripts: 3_300_000,
  /** `failover-lab.html`, as it is sent. A mail adds a third, and many mailboxes accept 10 MB. */
  oneFile: 6_000_000,
};
