import { nameKey } from '../names.ts';
import { shareServerOf } from '../clusters/witness-share.ts';

/** Returns the site that lists the server of a file share witness; null: a location that no loss of a site affects. */
export const siteOfShare = <S extends { readonly fileServers: readonly string[] }>(
  sites: readonly S[],
  share: string,
): S | null => {
  if (sites.length === 0) return null;
  const server = nameKey(shareServerOf(share) ?? share);
  return sites.find(({ fileServers }) => fileServers.some((name) => nameKey(name) === server)) ?? null;
};
