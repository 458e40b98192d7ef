/**
 * Importing MSW 3.0 reads `localStorage`, which throws where site data is blocked and in a sandboxed frame. MSW accepts
 * an object without methods in its place, and every other use of it still fails. To be called before the API is imported.
 */
export const allowMswImport = (): void => {
  try {
    localStorage.key(0);
  } catch {
    Object.defineProperty(globalThis, 'localStorage', { value: {} });
  }
};
