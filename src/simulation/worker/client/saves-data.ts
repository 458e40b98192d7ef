/** Whether the user has asked the browser to save data, which only Chromium reports. If so, nothing is preloaded. */
export const savesData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;
