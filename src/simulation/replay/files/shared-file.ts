/**
 * The content of a shared HTML file: one line of JSON that names its kind, then the file as Save writes it. Both are
 * compressed together, so that one checksum covers them, and written as Base64.
 */
import type { PresenterMoney } from '../../domain/replay/story.ts';
import { decompressed } from './file-bytes.ts';

const FORMAT = 'failover-lab-shared/1';

const KINDS = ['datacenter', 'story', 'drill', 'agenda'] as const;

export type SharedContent = {
  kind: (typeof KINDS)[number];
  title: string;
  file: Blob;
  /** The page is part of a SCORM package, and expects a learning platform. */
  isPackage?: boolean | undefined;
  /** The presenter's own figures, which the file of a story lacks. */
  money?: PresenterMoney | undefined;
};

export type ReadShared = ({ ok: true } & SharedContent) | { ok: false; reason: string };

/** The page holds the content several times over while it decodes it. */
export const LARGEST_SHARED_MB = 32;
const MAX_BYTES = LARGEST_SHARED_MB * 1_000_000;

const DAMAGED = 'The content is damaged or incomplete.';
const TOO_LARGE = `The content is larger than ${LARGEST_SHARED_MB} MB.`;
const NEWER = 'The content was written by a newer version of Failover Lab.';

const LINE_FEED = 10;
/** The number of bytes that can safely be the arguments of one call. */
const SLICE = 8_192;

const toBase64 = (bytes: Uint8Array): string => {
  let text = '';
  for (let at = 0; at < bytes.length; at += SLICE)
    text += String.fromCharCode(...bytes.subarray(at, at + SLICE));
  return btoa(text);
};

const fromBase64 = (encoded: string): Uint8Array<ArrayBuffer> => {
  const text = atob(encoded);
  return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
};

export const writeShared = async ({ file, ...about }: SharedContent): Promise<string> => {
  const whole = new Blob([`${JSON.stringify({ format: FORMAT, ...about })}\n`, file]);
  if (whole.size > MAX_BYTES) throw new Error(`${TOO_LARGE} Save it without Failover Lab instead.`);
  const packed = new Response(whole.stream().pipeThrough(new CompressionStream('gzip')));
  return toBase64(new Uint8Array(await packed.arrayBuffer()));
};

const contentIn = (bytes: Uint8Array): ReadShared => {
  const end = bytes.indexOf(LINE_FEED);
  const about = JSON.parse(new TextDecoder().decode(bytes.subarray(0, end))) as Record<string, unknown>;
  if (!String(about.format).startsWith('failover-lab-shared/')) return { ok: false, reason: DAMAGED };
  const kind = KINDS.find((one) => one === about.kind);
  if (about.format !== FORMAT || !kind) return { ok: false, reason: NEWER };
  return {
    ok: true,
    kind,
    title: typeof about.title === 'string' ? about.title : '',
    file: new Blob([bytes.slice(end + 1)]),
    isPackage: about.isPackage === true,
    // The stage checks the figures, as it does those that a browser has stored.
    money: about.money as PresenterMoney | undefined,
  };
};

/** Reads the envelope. The file in it is left to the reader of its kind. */
export const readShared = async (encoded: string): Promise<ReadShared> => {
  // Base64 adds a third, and a mail program may add line breaks.
  if (encoded.length > 1.5 * MAX_BYTES) return { ok: false, reason: TOO_LARGE };
  try {
    const bytes = await decompressed(fromBase64(encoded), MAX_BYTES);
    return bytes ? contentIn(bytes) : { ok: false, reason: TOO_LARGE };
  } catch {
    return { ok: false, reason: DAMAGED };
  }
};
