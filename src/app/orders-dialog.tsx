/** The search, with the items of Learn. They are added here, so that no other dialog has to load them. */
import type { ComponentProps } from 'react';
import { OrdersDialog as Search } from '../features/commands/orders-dialog.tsx';
import type { HelpDoors } from '../features/commands/search/help.ts';
import { ITEMS } from './learn/catalog.ts';

type OrdersProps = Omit<ComponentProps<typeof Search>, 'help'> & { help: Omit<HelpDoors, 'items'> };

export function OrdersDialog({ help, ...props }: OrdersProps) {
  return <Search {...props} help={{ ...help, items: ITEMS }} />;
}
