/** Reads the packs of this file, each when it is first needed. */
import { packId, packOf, PACKS, PAGE_PATH, withPacks, type PackName } from '../../../lib/one-file/format.ts';

const base64Of = (name: PackName): string => document.getElementById(packId(name))?.textContent ?? '';

const bytesOf = (base64: string): Uint8Array<ArrayBuffer> => {
  // Several times faster, where the browser has it.
  const { fromBase64 } = Uint8Array as { fromBase64?: typeof bytesOf };
  if (fromBase64) return fromBase64(base64);
  const binary = atob(base64);
  const bytes = new Uint8Array(binary.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = binary.charCodeAt(at);
  return bytes;
};

export class DamagedFile extends Error {}

/** Rejects if the pack is missing, cut off or changed, which the checksum of gzip reveals. */
export const unpack = async (name: PackName): Promise<ArrayBuffer> => {
  const gunzip = new DecompressionStream('gzip');
  try {
    return await new Response(new Response(bytesOf(base64Of(name))).body!.pipeThrough(gunzip)).arrayBuffer();
  } catch (cause) {
    throw new DamagedFile('Its data could not be unpacked.', { cause });
  }
};

const opened = new Map<PackName, Promise<Map<string, string>>>();

const openPack = async (name: PackName): Promise<Map<string, string>> =>
  new Map(Object.entries(JSON.parse(new TextDecoder().decode(await unpack(name))) as Record<string, string>));

/** Resolves to the text of a file of the build, or to undefined if the build has none at this path. */
export const readPackedFile = async (path: string): Promise<string | undefined> => {
  const name = packOf(path);
  if (!opened.has(name)) opened.set(name, openPack(name));
  return (await opened.get(name)!).get(path);
};

/**
 * Resolves to this file as it was built. It is not taken from the document, which the app, a translation or an extension
 * has changed. Rejects rather than pass on a damaged pack.
 */
export const ownTemplate = async (): Promise<string> => {
  for (const name of PACKS) await unpack(name);
  return withPacks((await readPackedFile(PAGE_PATH))!, (name) => base64Of(name).replaceAll(/\s/g, ''));
};
