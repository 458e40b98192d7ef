/**
 * A gesture is one thing that the user did, however many actions it takes. An action names its gesture in its
 * idempotency key, which is sent and stored with it but never reaches the engine.
 */

/** `key` distinguishes the action from the others of its gesture. */
export const keyInGesture = (key: string, gesture: string): string => `${key} in ${gesture}`;

/**
 * Returns the gesture named in a key, or null. The key of a request has no spaces, so it cannot be mistaken for this
 * form.
 */
export const gestureIn = (key: string | null): string | null => / in (\S+)$/.exec(key ?? '')?.[1] ?? null;
