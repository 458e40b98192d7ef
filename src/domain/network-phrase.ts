/**
 * A network as a sentence names it: "the Heartbeat network". A bare name
 * reads as something else, as in "Heartbeat is down".
 */
export function networkPhrase(name: string): string {
  return /\bnetwork$/i.test(name) ? `the ${name}` : `the ${name} network`;
}
