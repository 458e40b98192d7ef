/** The word limit of the signed page. It has the most important sentences that fit, and the next page has the others. */
import { createContext, useContext, useLayoutEffect, useRef, useState } from 'react';

const MAX_WORDS = 325;
const MAX_CAVEATS = 5;

/** `caveats`: those on the signed page. `moved`: the reasons that it has no room for. */
export type SignedTexts = { caveats: readonly string[]; moved: readonly string[] };

export const NOTHING_SIGNED: SignedTexts = { caveats: [], moved: [] };

export const SignedTextsContext = createContext<[SignedTexts, (texts: SignedTexts) => void]>([
  NOTHING_SIGNED,
  () => {},
]);

/**
 * Drops the caveats and then the reasons, each from the end, until the page around the element `inPage` keeps its limit.
 */
export const useWordLimit = (reasons: readonly string[], allCaveats: readonly string[]) => {
  const inPage = useRef<HTMLElement>(null);
  const optional = [...reasons, ...allCaveats.slice(0, MAX_CAVEATS)];
  const all = optional.join('\n');
  const [fitting, setFitting] = useState({ all, count: optional.length });
  if (fitting.all !== all) setFitting({ all, count: optional.length });
  useLayoutEffect(() => {
    const { length } = inPage.current!.closest('article')!.innerText.split(/\s+/);
    if (length > MAX_WORDS && fitting.count > 0) setFitting({ ...fitting, count: fitting.count - 1 });
  }, [fitting]);
  const texts = {
    caveats: optional.slice(reasons.length, fitting.count),
    moved: reasons.slice(fitting.count),
  };
  const [[, setTexts], key] = [useContext(SignedTextsContext), JSON.stringify(texts)];
  useLayoutEffect(() => {
    setTexts(JSON.parse(key) as SignedTexts);
    return () => setTexts(NOTHING_SIGNED);
  }, [setTexts, key]);
  return { inPage, ...texts };
};
