declare module 'virtual:first-datacenter' {
  import type { KnownAnswer } from '../../console/api-hooks/use-current.ts';
  import type { Scenario } from '../../simulation/domain/scenario.ts';
  const scenario: Scenario;
  export default scenario;
  /** The figures of the first datacenter's Overview at the start. */
  export const answers: KnownAnswer[];
}

declare module 'virtual:manual-titles' {
  const pages: readonly { title: string; page: string }[];
  export default pages;
}

declare module 'virtual:sample-sketches' {
  import type { SketchData } from '../../console/features/map/sketch-of.ts';
  /** By the file name of the sample. */
  const sketches: Record<string, SketchData>;
  export default sketches;
}
