/** The figures that feedback can name in braces. The reader of files needs them without the engine. */

export const FIGURES = ['longest', 'longest of', 'best', 'downtime', 'lost'] as const;
export type Figure = (typeof FIGURES)[number];

/** Followed by the name of a virtual machine or guest cluster. */
export const DOWNTIME_OF = 'downtime of ';

export const IN_BRACES = /\{([^{}]*)\}/g;
