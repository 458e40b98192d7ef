import { toClipboard } from './clipboard.ts';
import { download } from './download.ts';
import type { Goods } from './parcel.ts';
import { printWith } from './print.ts';

/** Sends without asking. Returns false if the browser refused the clipboard. */
export const deliver = async (goods: Goods): Promise<boolean> => {
  if ('text' in goods) return toClipboard(goods.text);
  if ('file' in goods) download(goods.title, goods.file, goods.extension);
  else printWith(goods.print);
  return true;
};
