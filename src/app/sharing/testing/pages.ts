import { END, LOADER_TAG } from '../../../lib/one-file/format.ts';

/** Stands in for the HTML file of the build. */
export const TEMPLATE = `<!doctype html><body>${LOADER_TAG}</script>${END}`;

export const contentOfPage = (page: string): string => /id="carried-content">([^<]*)</.exec(page)![1];
