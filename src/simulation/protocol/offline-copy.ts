/** What the build and the page tell the service worker about the offline copy. */

/** The content of `files.json`. `hashes` has the integrity value of each file. */
export type FileList = { files: string[]; hashes: string[] };

/** `script` is the address of a script of the page, which identifies its build. The reply is whether the page may stop asking. */
export type CopyRequest = { copy: 'page' | 'all'; script: string };
