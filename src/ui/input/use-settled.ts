import { useEffect, useState } from 'react';

/** A text once nobody has typed for a moment: for questions that need an answer from elsewhere. */
export function useSettled(text: string, afterMs = 250): string {
  const [settled, settle] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => settle(text), afterMs);
    return () => clearTimeout(timer);
  }, [text, afterMs]);
  return settled;
}
