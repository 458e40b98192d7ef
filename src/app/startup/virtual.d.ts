declare module 'virtual:first-datacenter' {
  import type { Scenario } from '../../domain/scenario.ts';
  const scenario: Scenario;
  export default scenario;
}

declare module 'virtual:manual-titles' {
  const pages: readonly { title: string; page: string }[];
  export default pages;
}
