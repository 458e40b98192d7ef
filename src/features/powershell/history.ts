/** The inputs that were entered, oldest first. They are kept in the browser, for all datacenters. */
import { readStored, writeStored } from '../../ui/stored.ts';

const KEY = 'powershell.history';
const MOST = 200;
/** Longer scripts would fill the storage that the settings of the console share. */
const LONGEST = 5_000;

export const readHistory = (): string[] => {
  const stored = readStored(KEY);
  return Array.isArray(stored) ? stored.filter((one) => typeof one === 'string') : [];
};

export const remember = (input: string): void => {
  const history = readHistory();
  if (input.trim() !== '' && input.length <= LONGEST && history.at(-1) !== input)
    writeStored(KEY, [...history, input].slice(-MOST));
};
