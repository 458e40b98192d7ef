/** Which sites reach each other, for the engine and the views (R-1140 to R-1142). */
import type { SiteId } from '../ids.ts';

type Link = { readonly between: readonly SiteId[] };

export const linkOf = <L extends Link>(links: readonly L[], a: SiteId | null, b: SiteId | null): L | null =>
  a === null || b === null || a === b
    ? null
    : (links.find(({ between }) => between.includes(a) && between.includes(b)) ?? null);

/** Whether two objects are in different sites, which no storage network spans. An object without a site is never apart. */
export const isApart = (a: { readonly site: SiteId | null }, b: { readonly site: SiteId | null }): boolean =>
  a.site !== b.site && a.site !== null && b.site !== null;
