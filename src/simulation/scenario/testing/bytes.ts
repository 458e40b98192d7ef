/** Encodes texts as programs save them. */

export const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

export const utf16 = (text: string, littleEndian = true): Uint8Array => {
  const view = new DataView(new ArrayBuffer(text.length * 2));
  for (let i = 0; i < text.length; i++) view.setUint16(i * 2, text.charCodeAt(i), littleEndian);
  return new Uint8Array(view.buffer);
};

export const utf32 = (text: string, littleEndian = true): Uint8Array => {
  const codes = Array.from(text, (character) => character.codePointAt(0)!);
  const view = new DataView(new ArrayBuffer(codes.length * 4));
  codes.forEach((code, i) => view.setUint32(i * 4, code, littleEndian));
  return new Uint8Array(view.buffer);
};

/** Encodes one byte per character: Windows-1252 where it matches Unicode, or the raw bytes of binary files. */
export const western = (text: string): Uint8Array =>
  Uint8Array.from(text, (character) => character.charCodeAt(0));
