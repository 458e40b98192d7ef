/** The actions of the parts that only the Map shows, such as cables. An object with a view has the menu of that view. */
import { FAULT_CATALOGUE } from '../../../simulation/domain/faults.ts';
import { faultOfferText } from '../../../simulation/domain/forecasts/offers.ts';
import { outsideDrills } from '../../../simulation/domain/terms/hidden.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import type { Action } from '../../ui/menus/action.ts';
import type { CardTools } from '../../view-models/picture/card-actions.ts';
import { partChoicesOf, type PartChoices } from '../../view-models/picture/part-faults.ts';
import { isDisaster } from '../../../simulation/domain/faults/disaster-faults.ts';

/** Injection and repair are separate entries. A single one could change its meaning just before the click. */
const faultActions = ({ breakages }: PartChoices, tools: CardTools): Action[] => {
  const locked = tools.readOnly;
  return breakages.flatMap(({ kind, fault, active }, i): Action[] => {
    const { inject, heal } = FAULT_CATALOGUE[kind];
    const repair: Action = {
      id: `heal ${i}`,
      label: heal ?? '',
      icon: 'heal',
      disabled: locked ?? (active === null ? 'This fault is not active.' : undefined),
      run: () => {
        if (active) tools.order('healFault', { fault: active });
      },
    };
    if (fault === null) return [repair];
    const run = () => tools.inject(fault);
    return [
      {
        id: `inject ${i}`,
        label: inject,
        icon: 'bolt',
        danger: true,
        disabled: locked,
        asks: faultOfferText(fault),
        run,
      },
      ...(isDisaster(fault) ? [] : [repair]),
    ];
  });
};

export const partActions = (tables: Tables, id: string | null, tools: CardTools): Action[] => {
  const choices = id === null ? null : partChoicesOf(tables, id);
  return choices ? outsideDrills(tools, ...faultActions(choices, tools)) : [];
};
