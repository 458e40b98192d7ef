import { useEffect, useState } from 'react';

/**
 * Whether the Map covers the console. The whole page goes to full screen, because menus and dialogs are outside the
 * Map's element. Where the browser refuses, the Map still fills the window.
 */
export const useFullScreen = () => {
  const [isFull, setFull] = useState(false);
  useEffect(() => {
    if (!isFull) return;
    const onChange = () => setFull(Boolean(document.fullscreenElement));
    const onKeyDown = (event: KeyboardEvent) =>
      event.key === 'Escape' && !event.defaultPrevented && setFull(false);
    if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(() => {});
    document.body.classList.add('map-full-screen');
    document.addEventListener('fullscreenchange', onChange);
    window.addEventListener('keydown', onKeyDown);
    return () => {
      document.body.classList.remove('map-full-screen');
      document.removeEventListener('fullscreenchange', onChange);
      window.removeEventListener('keydown', onKeyDown);
      if (document.fullscreenElement) document.exitFullscreen().catch(() => {});
    };
  }, [isFull]);
  return [isFull, setFull] as const;
};
