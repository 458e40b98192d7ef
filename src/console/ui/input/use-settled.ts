import { useEffect, useState } from 'react';

/** Debounces a text, for input that triggers a request. */
export function useSettled(text: string, afterMs = 250): string {
  const [settled, settle] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => settle(text), afterMs);
    return () => clearTimeout(timer);
  }, [text, afterMs]);
  return settled;
}
