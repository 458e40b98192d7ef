/**
 * Fits a page onto one sheet. Long names and causes need more lines, so the page is measured at paper width before
 * printing.
 */
import { useEffect, useRef } from 'react';

/** The area between the margins that fits both A4 and Letter, in CSS pixels. */
const PAPER = { width: 690, height: 955 };

const fitsAt = (page: HTMLElement, zoom: number): boolean => {
  page.style.width = `${PAPER.width / zoom}px`;
  const fits = page.offsetHeight * zoom <= PAPER.height;
  page.style.width = '';
  return fits;
};

/** Shrinks pictures and gaps first, then leaves out details, and shrinks the text only for very long names. */
const scaleDown = (page: HTMLElement): void => {
  page.toggleAttribute('data-short', false);
  for (const fit of ['loose', 'close', 'tight']) {
    page.dataset.fit = fit;
    if (fitsAt(page, 1)) break;
  }
  page.toggleAttribute('data-short', !fitsAt(page, 1));
  let zoom = 1;
  while (!fitsAt(page, zoom) && zoom > 0.5) zoom -= 0.05;
  page.style.setProperty('--report-zoom', String(zoom));
};

export const useOnePage = () => {
  const page = useRef<HTMLElement>(null);
  useEffect(() => {
    const onPrint = () => {
      // What is only on the screen must not be measured.
      page.current!.toggleAttribute('data-measured', true);
      scaleDown(page.current!);
      page.current!.removeAttribute('data-measured');
    };
    const onPrinted = () => page.current!.removeAttribute('data-short');
    addEventListener('beforeprint', onPrint);
    addEventListener('afterprint', onPrinted);
    return () => {
      removeEventListener('beforeprint', onPrint);
      removeEventListener('afterprint', onPrinted);
    };
  }, []);
  return page;
};
