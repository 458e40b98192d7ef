/**
 * The interactive Map of the open datacenter. It depends only on the store and the available space, so every window
 * shows the same. It shares `view-models/picture` with the stage. Only `travel.tsx` and the flow of work animate
 * between frames, from simulated time.
 */
import { useMemo, useState, type ComponentProps } from 'react';
import { useClient } from '../../api-hooks/client.tsx';
import { useWork } from '../../api-hooks/impact.ts';
import { useRunAction } from '../../api-hooks/run-action.tsx';
import { useConnect, useConnection } from '../../store/window/connection.ts';
import { useTables } from '../../store/use-tables.ts';
import type { ActionName } from '../../../simulation/domain/actions.ts';
import type { OpenCard } from '../../components/picture/card-view.tsx';
import type { Card as Entries } from '../../view-models/picture/card.ts';
import type { SelectionChoices } from '../../view-models/picture/choices.ts';
import type { Tables } from '../../store/datacenter-store.ts';
import { recordIdOf } from '../../view-models/picture/part-state.ts';
import { lookUpId, topologyOf } from '../../view-models/picture/topology.ts';
import { useDatacenter, useStore, useStableValue } from '../../store/hooks.tsx';
import { useDerived, useReadOnly } from '../../store/selectors/rows.ts';
import { stableValue } from '../../store/memo/stable-rows.ts';
import type { RenderActions } from '../../ui/menus/action.ts';
import { lazyValue } from '../../ui/loading/lazy.tsx';
import { Part } from '../../ui/loading/part.tsx';
import { routeOf } from '../../ui/layout/route-of.ts';
import type { ViewProps } from '../../ui/layout/view-props.ts';
import type { CardTools } from '../../view-models/picture/card-actions.ts';
import type { Point } from '../../view-models/layout/geometry.ts';
import { hasView, listing, NO_ACTIONS, useMapMenu, type MenuOf } from './use-map-menu.tsx';
import { MapPane } from './map-pane.tsx';
import { SelectedDetails } from './lazy-parts.tsx';
import { ConnectedContext } from './tile.tsx';
import { mapViewActions } from './view-actions.ts';
import { useAccepted } from './use-drag.ts';

export type LiveMapProps = Pick<ViewProps, 'selected' | 'onSelect' | 'goTo'> &
  Pick<CardTools, 'onResume'> & {
    onCommand: (name: ActionName, on: string) => void;
    onDetails: () => void;
    menuOf: MenuOf;
    /** Returns true if the view has opened something of its own for a clicked object, which then gets no card. */
    opensOwn?: (id: string) => boolean;
  };

const [useChoosing, ChoosingMissing] = lazyValue(() => import('./choosing.ts'));

/** A cluster has no choices. */
const titleOf = (choices: SelectionChoices, selected: string | null, { clusters }: Tables) =>
  choices.kind === 'none' ? lookUpId(clusters, selected ?? '')?.name : choices.name;

/** A separate component, so that the surrounding view does not re-render on every change of the work. */
function MapWithServices({ goTo, ...props }: ComponentProps<typeof MapPane> & Pick<ViewProps, 'goTo'>) {
  const services = useStableValue(useWork()?.services);
  const choosing = useChoosing();
  return (
    <MapPane
      {...props}
      services={services ?? 'pending'}
      cardOfService={(chosen) =>
        choosing && services && <choosing.ServiceCard {...chosen} services={services} goTo={goTo} />
      }
    />
  );
}

export function useLiveMap({ selected, onSelect, onDetails, menuOf, opensOwn, ...callbacks }: LiveMapProps) {
  const store = useStore();
  const tables = useTables();
  const choosing = useChoosing();
  const runAction = useRunAction();
  const client = useClient();
  const readOnly = useReadOnly();
  const menu = useMapMenu();
  const isRedacted = useDatacenter((state) => state.isRedacted);
  const tools: CardTools = {
    ...callbacks,
    order: runAction,
    inject: (fault) => void runAction('injectFault', { fault }),
    onConnect: useConnect(),
    readOnly,
    isRedacted,
  };
  const { choices, movable } = useDerived(
    useMemo(
      () =>
        stableValue(({ tables }) => ({
          choices: choosing?.selectionChoicesOf(tables, selected) ?? ({ kind: 'none' } as const),
          movable: choosing && selected !== null ? choosing.carriedOf(tables, selected) : null,
        })),
      [choosing, selected],
    ),
  );
  // "Move here" appears only once the engine has answered, because its area may be clicked for other reasons.
  const offer = useAccepted(movable) ?? null;
  // A card keeps the entries with which it opened, except for the kind of migration. Otherwise an entry could change
  // just before the click.
  const [card, setCard] = useState<(OpenCard & { entries: Entries | null }) | null>(null);
  const [early, setEarly] = useState<{ id: string; at: Point | null } | null>(null);
  const openCard = (id: string, at: Point | null) => {
    if (!choosing) return setEarly({ id, at });
    const entries = choosing.cardOf(tables, id);
    const name = titleOf(choosing.selectionChoicesOf(tables, id), id, tables);
    setCard(name === undefined ? null : { id, at, name, about: entries?.about ?? '', entries });
  };
  if (early && choosing) {
    setEarly(null);
    openCard(early.id, early.at);
  }
  const current = card && choosing?.cardOf(tables, card.id);
  const carriedOf = (id: string) => choosing?.carriedOf(tables, id) ?? null;
  /**
   * Closes the card and clears the selection, so that the result is visible. With a heat map, the selection stays, to
   * keep its cluster in view.
   */
  const done = () => {
    setCard(null);
    if (!topologyOf(store.getState().tables, null).heat) onSelect(null);
  };
  const open = (id: string) => callbacks.goTo(...routeOf(recordIdOf(id)));
  const actionsOf = (id: string | null, isMenu: boolean): RenderActions | undefined =>
    id !== null && hasView(id) ? menuOf(id, isMenu) : listing(choosing?.partActions(tables, id, tools));
  const title = titleOf(choices, selected, tables);

  const connected = useConnection()?.vm;
  const picture = (
    <ConnectedContext value={connected}>
      <MapWithServices
        goTo={callbacks.goTo}
        selected={selected}
        Tag={isRedacted ? choosing?.AnswerTag : undefined}
        offer={readOnly === undefined ? offer : null}
        onSelect={onSelect}
        onCard={(id, at) => opensOwn?.(id) || openCard(id, at)}
        onOpen={open}
        onMenu={(id, at) => {
          setCard(null);
          menu.open(at, actionsOf(id, true) ?? listing(mapViewActions.getState().actions));
        }}
        carriedOf={(id) => (readOnly === undefined ? carriedOf(id) : null)}
        onDrop={(carried, to) => {
          void choosing!
            .migrationKindFor(client, carried)
            .then((way) => runAction(way, { vm: carried.vm, to }));
          done();
        }}
      />
      {!choosing && selected !== null && (
        <Part name="The actions" look="line" loading={null}>
          <ChoosingMissing />
        </Part>
      )}
      {choosing && card?.id === selected && (
        <choosing.MapCard
          card={current ? { ...card, name: current.choices.name, about: current.about } : card}
          entries={card.entries}
          menu={actionsOf(card.id, true)}
          {...{ tools, onDetails }}
          onCommand={callbacks.onCommand}
          onDone={done}
          onClose={() => setCard(null)}
        />
      )}
      {menu.element}
    </ConnectedContext>
  );
  return {
    picture,
    selection:
      title === undefined
        ? null
        : {
            title,
            actions: null,
            renderActions: actionsOf(selected, false) ?? NO_ACTIONS,
            details: <SelectedDetails selected={selected!} onOpen={choices.kind === 'part' ? null : open} />,
          },
    /** Selects a virtual machine that can move, or else one whose card says why not. */
    offerMove: async () => {
      const all = [...store.getState().tables.vms.keys()];
      const id = (offer && selected) ?? (await choosing?.firstMovable(client, all)) ?? all[0];
      onSelect(id);
      openCard(id, null);
    },
  };
}
