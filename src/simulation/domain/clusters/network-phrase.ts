import { listed } from '../text/listed.ts';

/**
 * Returns a network's name for use in a sentence: "the Heartbeat network". A bare name misleads, as in "Heartbeat is
 * down".
 */
export function networkPhrase(name: string): string {
  return /\bnetwork$/i.test(name) ? `the ${name}` : `the ${name} network`;
}

/** "the LAN network", "the Heartbeat and LAN networks". */
export function networksPhrase(names: readonly string[]): string {
  if (names.length === 1) return networkPhrase(names[0]);
  return names.some((name) => /\bnetwork$/i.test(name))
    ? listed(names.map(networkPhrase))
    : `the ${listed(names)} networks`;
}

/** A link between sites: "the WAN link". */
export const linkPhrase = (name: string): string => `the ${name}${/\blink\b/i.test(name) ? '' : ' link'}`;
