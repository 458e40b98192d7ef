/**
 * A gesture is one thing that the user did, however many actions it takes. An action names its gesture in its idempotency
 * key, which travels and is stored with it and which the engine never sees.
 */

/** `key` tells the action from the others of its gesture. */
export const keyInGesture = (key: string, gesture: string): string => `${key} in ${gesture}`;

/** Returns null for an action that stands alone. The key of a request has no spaces, so none is mistaken for this form. */
export const gestureIn = (key: string | null): string | null => / in (\S+)$/.exec(key ?? '')?.[1] ?? null;
