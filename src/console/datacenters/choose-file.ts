import { acceptOf } from '../ui/input/file-kinds.ts';

/** The file types that the browser's file picker offers. */
const KINDS = '.failover-lab,.json,application/json';

/** Held here because it is not in the DOM, so the browser could garbage-collect it before a file is chosen. */
let input: HTMLInputElement;

/** Opens the browser's file picker. Must be called from a click handler. */
export const chooseFile = (take: (...files: File[]) => void, several = false, kinds = KINDS): void => {
  input = document.createElement('input');
  input.type = 'file';
  input.multiple = several;
  input.accept = acceptOf(kinds);
  input.addEventListener('change', () => input.files?.[0] && take(...input.files));
  input.click();
};
