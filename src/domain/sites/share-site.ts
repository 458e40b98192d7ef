import { nameKey } from '../names.ts';
import { serverOf } from '../clusters/witness-share.ts';

/** The site of a file share witness: the one that lists its server. null: somewhere that no loss of a site affects. */
export const siteOfShare = <S extends { readonly fileServers: readonly string[] }>(
  sites: readonly S[],
  share: string,
): S | null => {
  if (sites.length === 0) return null;
  const server = nameKey(serverOf(share) ?? share);
  return sites.find(({ fileServers }) => fileServers.some((name) => nameKey(name) === server)) ?? null;
};
