/**
 * Shows the stage over the console, or in a second window with the presenter's desk in the first. The second window is
 * a portal without state.
 */
import { useEffect, useLayoutEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import type { PresenterMoney } from '../../simulation/domain/replay/story.ts';
import { DatacenterProvider } from '../../console/store/hooks.tsx';
import { DialogPart } from '../../console/ui/loading/part.tsx';
import { AmountsDialog } from './amounts-dialog.tsx';
import { PresenterDesk, DeskBar } from './desk.tsx';
import { menuOf } from './menu.ts';
import { Printout } from './print/printout.tsx';
import { useTakeAway } from './print/use-take-away.ts';
import { Screen } from './screen.tsx';
import { useAddress } from './use-address.ts';
import { useCommands } from './use-commands.ts';
import { useKeys } from './use-keys.ts';
import { useRequests } from './use-requests.ts';
import { usePresentation, type PresentationProps } from './use-presentation.ts';
import { setFullScreen } from './windows.ts';

/** Sets `data-presentation` on a window's root element, for the styles. */
const useCovered = (covered: Window | null) =>
  useLayoutEffect(() => {
    const root = covered?.document.documentElement;
    root?.setAttribute('data-presentation', '');
    return () => root?.removeAttribute('data-presentation');
  }, [covered]);

export function Presentation(props: PresentationProps) {
  const show = usePresentation(props);
  const commands = useCommands(show);
  const takeAway = useTakeAway(show);
  const menu = menuOf(show, commands, useRequests(show), takeAway);
  const {
    talk,
    cover,
    windows: { second },
  } = show;
  const hasDesk = second !== null && (talk !== null || cover === 'menu' || show.story.isLoading);
  const [opener] = useState(() => document.activeElement);
  useAddress(show);
  useKeys(show, commands, menu);
  useCovered(second);
  useCovered(second === null || hasDesk ? window : null);
  useEffect(
    () => () => {
      void setFullScreen(window, false);
      if (opener instanceof HTMLElement) opener.focus();
    },
    [opener],
  );
  const form = cover === 'amounts' && show.story.opened?.takes;
  const { FiguresDialog } = props.library;
  const uncover = () => show.setCover(null);
  const setMoney = (money: PresenterMoney) => show.attempt(() => show.story.setMoney(money));
  const parts = { show, commands, menu };
  const root = document.getElementById('root')!;
  return (
    <DatacenterProvider store={show.store}>
      {createPortal(<Screen {...parts} />, second?.document.body ?? root)}
      {hasDesk ? createPortal(<PresenterDesk {...parts} />, root) : second && <DeskBar {...parts} />}
      {takeAway.printed && createPortal(<Printout {...takeAway.printed} />, root)}
      {show.lead?.dialog}
      {form && form.kind === 'amounts' && talk?.story.money && (
        <AmountsDialog
          story={talk.story}
          amounts={talk.story.money}
          onChange={(amounts) => setMoney(amounts ? { amounts } : {})}
          onClose={uncover}
        />
      )}
      {form && form.kind === 'entered' && (
        <DialogPart title="Change all figures" onClose={uncover}>
          <FiguresDialog
            entered={{ figures: {}, amounts: [], ...show.story.money.entered, basis: form.basis }}
            onUse={(entered) => setMoney({ entered })}
            onClose={uncover}
          />
        </DialogPart>
      )}
    </DatacenterProvider>
  );
}
