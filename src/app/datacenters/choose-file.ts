import { acceptOf } from '../../ui/file-kinds.ts';

/** What the dialog of the browser offers. */
const KINDS = '.failover-lab,.json,application/json';

/** Asks for a file. It has to be called by a click. */
export const chooseFile = (take: (file: File) => void): void => {
  const input = document.createElement('input');
  input.type = 'file';
  input.accept = acceptOf(KINDS);
  input.addEventListener('change', () => input.files?.[0] && take(input.files[0]));
  input.click();
};
