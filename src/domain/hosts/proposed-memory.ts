/** The memory of a proposed host, for new designs and for fixes alike. */

/** The usual sizes of a server with equal modules. */
export const ORDERED_GB = [64, 128, 192, 256, 384, 512, 768, 1_024, 1_536, 2_048, 3_072, 4_096];

/** Our assumption: its hosts have room for growth even after a failure. */
export const MOST_FULL = 0.8;
