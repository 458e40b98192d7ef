/** Finds the content of a shared HTML file. Every visit checks for it, so its readers are loaded only if there is some. */
import type { ReadShared } from '../../simulation/replay/files/shared-file.ts';

const element = () => document.getElementById('carried-content');

export const hasCarried = (): boolean => element() !== null;

let read: Promise<ReadShared> | undefined;

export const readCarried = (): Promise<ReadShared> =>
  (read ??= import('../../simulation/replay/files/shared-file.ts').then(({ readShared }) =>
    readShared(element()!.textContent),
  ));
