/** The one file pretends to be served from here. No name in this top-level domain exists. */
export const ORIGIN = 'https://one-file.invalid';

/** Whether this page is `failover-lab.html`, or a file that was shared from it. */
export const isOneFile = (): boolean => document.baseURI.startsWith(`${ORIGIN}/`);
