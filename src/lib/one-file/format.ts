/**
 * The layout of the one file: a page that ends with its loader, then the packs. A pack is gzipped text in Base64. The code
 * is a line with its `ChunkIndex` and a script for each chunk. Each other pack is a JSON object
 * of files by their path in the build.
 */

export const FILE_NAME = 'failover-lab.html';
export const LOADER_TAG = '<script id="loader">';
export const CONTENT_ID = 'carried-content';

/** In the order of the file, so that one that is cut off loses the least important first. */
export const PACKS = ['code', 'styles', 'data', 'manual'] as const;
export type PackName = (typeof PACKS)[number];

/** By the name of a chunk: the range of its script after the index, and the chunks that it imports. */
export type ChunkIndex = Record<
  string,
  { bytes: [number, number]; imports: string[]; lazyImports: string[] }
>;

/** The data pack has the page itself under this path, so that a running file can write itself again. */
export const PAGE_PATH = 'page.html';

export const packOf = (path: string): PackName => {
  if (path.startsWith('assets/')) return 'styles';
  return /^(manual\/|schema\/|openapi\.json|licenses\.md)/.test(path) ? 'manual' : 'data';
};

export const packId = (name: PackName): string => `pack-${name}`;

const dataTag = (id: string): string => `<script type="application/octet-stream" id="${id}">`;

export const dataElement = (id: string, base64: string): string => `${dataTag(id)}${base64}</script>\n`;

/** Returns the Base64 of a data element in the text of a page, if it has that element. */
export const dataIn = (page: string, id: string): string | undefined =>
  page.split(dataTag(id), 2).at(1)?.split('<', 1)[0];

export const END = '</body>\n</html>\n';

export const withPacks = (page: string, base64Of: (name: PackName) => string): string =>
  page + PACKS.map((name) => dataElement(packId(name), base64Of(name))).join('') + END;
