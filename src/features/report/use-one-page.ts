import { useEffect, useRef } from 'react';

/** What A4 and Letter both have between the margins, in CSS pixels. */
const PAPER = { width: 690, height: 940 };

/** Long names and causes need more lines, so the page is measured at the width of paper and scaled down if necessary. */
export const useOnePage = (isWanted: boolean) => {
  const sheet = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!isWanted) return;
    const fit = () => {
      const element = sheet.current!;
      const fitsAt = (zoom: number) => {
        element.style.width = `${PAPER.width / zoom}px`;
        return element.offsetHeight * zoom <= PAPER.height;
      };
      let zoom = 1;
      while (!fitsAt(zoom) && zoom > 0.5) zoom -= 0.05;
      element.style.width = '';
      element.style.setProperty('--report-zoom', String(zoom));
    };
    addEventListener('beforeprint', fit);
    return () => removeEventListener('beforeprint', fit);
  }, [isWanted]);
  return sheet;
};
