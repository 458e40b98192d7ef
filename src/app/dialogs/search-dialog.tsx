/** The search, with the items of Learn and the actions outside the menus. They are added here, so that no other dialog loads them. */
import type { ComponentProps } from 'react';
import { ActionsDialog as Search } from '../../console/features/commands/actions-dialog.tsx';
import type { HelpCallbacks, HelpItem } from '../../console/features/commands/search/help.ts';
import { useOtherActions, type OtherTargets } from '../window/use-other-actions.ts';

type SearchDialogProps = Omit<ComponentProps<typeof Search>, 'help'> &
  OtherTargets & { help: Omit<HelpCallbacks, 'items'> };

function SearchDialog({
  help,
  items,
  actions,
  onOpen,
  onPresent,
  ...props
}: SearchDialogProps & Pick<HelpCallbacks, 'items'>) {
  const others = useOtherActions({ goTo: props.goTo, onOpen, onPresent });
  return <Search {...props} actions={[...actions, ...others]} help={{ ...help, items }} />;
}

export const searchWith = (items: readonly HelpItem[]) => (props: SearchDialogProps) => (
  <SearchDialog {...props} items={items} />
);
