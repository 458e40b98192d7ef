import { acceptOf } from '../../ui/input/file-kinds.ts';

/** What the dialog of the browser offers. */
const KINDS = '.failover-lab,.json,application/json';

/** It is not in the page, so a browser could collect it as garbage before the file is chosen. */
let input: HTMLInputElement;

/** Asks for a file. It has to be called by a click. */
export const chooseFile = (take: (...files: File[]) => void, several = false, kinds = KINDS): void => {
  input = document.createElement('input');
  input.type = 'file';
  input.multiple = several;
  input.accept = acceptOf(kinds);
  input.addEventListener('change', () => input.files?.[0] && take(...input.files));
  input.click();
};
