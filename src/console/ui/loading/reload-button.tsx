import { useState, type ComponentProps } from 'react';
import { Button } from '../controls/button.tsx';
import { isPageCached, serverResponds } from './server.ts';

/**
 * Reloads the page if its server responds or the page is cached. Otherwise a reload would replace the console with the
 * browser's error page.
 */
export function ReloadButton({ look }: Pick<ComponentProps<typeof Button>, 'look'>) {
  const [refused, setRefused] = useState(false);
  const reload = async () => {
    setRefused(false);
    if ((await serverResponds()) || (await isPageCached())) location.reload();
    else setRefused(true);
  };
  return (
    <>
      <Button look={look} onClick={() => void reload()}>
        Reload
      </Button>
      <span role="status">
        {refused && 'Not reloaded: the web server for this console is not responding. Try again later.'}
      </span>
    </>
  );
}
