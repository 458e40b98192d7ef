/**
 * Runs before React is loaded. Where React finds these functions, it describes every render for a browser's developer tools,
 * which takes a tenth of the time of a test.
 */
Object.assign(console, { timeStamp: undefined, createTask: undefined });
