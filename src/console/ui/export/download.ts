import { fileName } from '../../../lib/format/file-name.ts';

export const download = (title: string, bytes: Blob, extension?: string): void => {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(bytes);
  link.download = fileName(title, extension);
  link.click();
  // By then, the browser has started to read the file.
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
};
