/** Long names and causes need more lines, so a page is measured at the width of paper before it is printed. */
import { useEffect, useRef } from 'react';

/** What A4 and Letter both have between the margins, in CSS pixels. */
const PAPER = { width: 690, height: 955 };

const fitsAt = (page: HTMLElement, zoom: number): boolean => {
  page.style.width = `${PAPER.width / zoom}px`;
  const fits = page.offsetHeight * zoom <= PAPER.height;
  page.style.width = '';
  return fits;
};

/** For the report of an incident. Its lanes and gaps shrink first, and its type only for very long names. */
export const scaleDown = (page: HTMLElement): void => {
  for (const fit of ['loose', 'close', 'tight']) {
    page.dataset.fit = fit;
    if (fitsAt(page, 1)) break;
  }
  let zoom = 1;
  while (!fitsAt(page, zoom) && zoom > 0.5) zoom -= 0.05;
  page.style.setProperty('--report-zoom', String(zoom));
};

/** The page that is signed keeps its type. If it is too long, the style sheets print its picture with the details. */
export const movePicture = (page: HTMLElement): void =>
  void page.toggleAttribute('data-overfull', !fitsAt(page, 1));

export const useOnePage = (fit: (page: HTMLElement) => void) => {
  const page = useRef<HTMLElement>(null);
  useEffect(() => {
    const onPrint = () => fit(page.current!);
    addEventListener('beforeprint', onPrint);
    return () => removeEventListener('beforeprint', onPrint);
  }, [fit]);
  return page;
};
