/** Returns a new idempotency key, or the id of a new gesture. `crypto.randomUUID` is not available on plain HTTP. */
export const newKey = (): string =>
  [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
