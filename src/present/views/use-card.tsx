/**
 * The card of the object that was clicked on the stage. It is the Map's card, except that submenus replace its
 * contents.
 */
import { useState } from 'react';
import { useRunAction, type RunAction } from '../../console/api-hooks/run-action.tsx';
import type { SiteId } from '../../simulation/domain/ids.ts';
import { cardActions, type CardTools } from '../../console/view-models/picture/card-actions.ts';
import { useConnect } from '../../console/store/window/connection.ts';
import { Card, type OpenCard } from '../../console/components/picture/card-view.tsx';
import { cardOf } from '../../console/view-models/picture/card.ts';
import { lookUpId } from '../../console/view-models/picture/topology.ts';
import { useDatacenter, useStore } from '../../console/store/hooks.tsx';
import { useReadOnly } from '../../console/store/selectors/rows.ts';
import type { Action } from '../../console/ui/menus/action.ts';
import { useChecked } from '../../console/ui/menus/checked.ts';
import { FailoverCard } from './failover-card.tsx';
import { EVERYTHING, framing } from './picture/framing.ts';
import type { PickedTarget } from './picture/picture.tsx';
import type { PresenterCommand } from './use-commands.ts';
import type { PresentationState } from './use-presentation.ts';

/**
 * A card keeps the entries with which it opened, except for the kind of migration. `faults` lists the faults that were
 * active then. `site` is set while the card asks about that site's failover.
 */
type Opened = OpenCard & { picked: PickedTarget; actions: readonly Action[]; faults: string; site?: SiteId };

/** The stage has no dialogs, so every entry acts immediately, except for a site failover, which can lose work. */
const toolsOf = (
  runAction: RunAction,
  onFailover: (site: SiteId) => void,
): Omit<CardTools, 'readOnly' | 'isRedacted' | 'onConnect'> => ({
  order: runAction,
  inject: (fault) => void runAction('injectFault', { fault }),
  onResume: (host) => void runAction('resumeNode', { host }),
  onCommand: (...[name, id]) =>
    name === 'failOverSite' ? onFailover(id) : void runAction(name, { host: id }),
});

/** In a story, the card's only action is `power`, which cuts or restores the power of a host. */
export const useCard = (
  { talk, selected, select, setRefusal }: PresentationState,
  power: PresenterCommand | false,
) => {
  const store = useStore();
  const networks = useDatacenter(({ tables }) => tables.networks);
  const runAction = useRunAction();
  const onConnect = useConnect();
  const readOnly = useReadOnly();
  const faults = useDatacenter(({ tables }) => [...tables.faults.keys()].join());
  const [opened, setOpened] = useState<Opened | null>(null);
  // The engine's verdicts are applied first, because they can replace an entry that has a submenu with another.
  const checked = useChecked(opened?.actions ?? []);
  // Closes a card whose entries describe a state that is no longer shown.
  if (opened && (opened.faults !== faults || (talk && opened.picked.id !== selected))) setOpened(null);

  const pick = (picked: PickedTarget): void => {
    const { tables, isRedacted } = store.getState();
    const card = cardOf(tables, picked.id);
    if (!card) return;
    // The selection decides which of many clusters is shown, and only hosts and machines belong to exactly one.
    if (lookUpId(tables.hosts, picked.id) ?? lookUpId(tables.vms, picked.id)) select(picked.id);
    const base = {
      id: picked.button,
      at: picked.at,
      name: card.choices.name,
      about: card.about,
      picked,
      faults,
    };
    const tools = toolsOf(runAction, (site) => setOpened({ ...base, actions: [], site }));
    // A failover to replicas needs its dialog. On the stage, the menu offers it when it helps.
    const entries = card.entries.filter(({ kind }) => kind !== 'failOverReplicas');
    const own = talk ? [] : cardActions({ ...card, entries }, { ...tools, readOnly, isRedacted, onConnect });
    setRefusal(null);
    setOpened({
      ...base,
      actions: own.map((action) => ({ ...action, label: action.label.replace('…', '') })),
    });
  };
  const close = () => {
    const { tables } = store.getState();
    const shown = framing(tables, EVERYTHING, []).flatMap(({ hosts }) => hosts);
    setOpened(null);
    if (!talk && shown.length === tables.hosts.size) select(null);
  };
  if (!opened) return { pick, card: null };
  if (opened.site) return { pick, card: <FailoverCard card={opened} site={opened.site} onClose={close} /> };

  // Returns the original items of a submenu. Those of a checked entry make no more queries, and would keep stale verdicts.
  const uncheckedItems = ({ label }: Action) =>
    opened.actions.flatMap((one) => [one, one.otherwise]).find((one) => one?.label === label)!.items!;
  const inPlace = ({ items, ...action }: Action): Action => ({
    ...action,
    run: () => {
      if (items) return setOpened({ ...opened, about: action.label, actions: uncheckedItems(action) });
      close();
      action.run?.();
    },
  });
  // One switch in the picture represents all healthy ones, so its card links to the others.
  const others = [...networks.values()]
    .filter(({ id }) => lookUpId(networks, opened.picked.id) && id !== opened.picked.id)
    .map(({ id, name }): Action => ({
      id,
      label: `Switch ${name}…`,
      icon: 'network',
      run: () => pick({ ...opened.picked, id }),
    }));
  const inStory: Action[] = power ? [{ id: 'power', icon: 'power', label: power.label, run: power.run }] : [];
  const actions = [...(talk ? inStory : checked).map(inPlace), ...others];
  return { pick, card: actions.length > 0 && <Card card={opened} actions={actions} onClose={close} /> };
};
