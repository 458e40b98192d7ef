/** Turns a drill's evidence and repairs into entries for cards, the views' actions, the panel and the search. */
import { GUESS_PRICE } from '../../../../simulation/domain/exercise/drill.ts';
import { inquiryText } from '../../../../simulation/domain/exercise/evidence.ts';
import type { RepairObject } from '../../../../simulation/domain/exercise/repairs.ts';
import { formatDuration } from '../../../../lib/format/format.ts';
import { stableValue } from '../../../../console/store/memo/stable-rows.ts';
import { useDerived } from '../../../../console/store/selectors/rows.ts';
import type { Action } from '../../../../console/ui/menus/action.ts';
import { compareTexts } from '../../../../console/ui/text/natural-order.ts';
import {
  EVIDENCE_OBJECTS,
  evidenceRequest,
  listedRequests,
  drillOffersIn,
  requestsOn,
  workRequest,
  type DrillOffers,
  type DrillRequest,
} from './requests.ts';
import type { ExtraGroup } from '../../../../console/components/picture/object-extras.tsx';

type SendRequest = (body: DrillRequest['body']) => unknown;

const MAX_ON_CARD = 4;
const MAX_IN_MENU = 12;

const stableOffers = stableValue(drillOffersIn);
export const useDrillOffers = (): DrillOffers | null => useDerived(stableOffers);

/** Without `price`, the note has only the duration. */
const actionOf = (request: DrillRequest, send: SendRequest, label: string, price?: number): Action => {
  const { body, text, takes, isPending } = request;
  const isRepair = body.kind === 'repair';
  return {
    id: text,
    label,
    icon: isRepair ? 'heal' : 'eye',
    note: `${formatDuration(takes)}${isRepair && price ? `, −${price} points if useless` : ''}`,
    disabled: isPending ? 'Already requested. The log shows when it ends.' : undefined,
    run: () => void send(body),
  };
};

const groupsOf = (evidence: readonly Action[], repairs: readonly Action[], price?: number): ExtraGroup[] =>
  [
    { id: 'drill-evidence', label: 'Evidence', icon: 'eye' as const, items: evidence },
    {
      id: 'drill-repairs',
      label: 'Repairs',
      icon: 'heal' as const,
      items: repairs,
      ...(price && { price: `A useless repair costs ${price} points.` }),
    },
  ].filter(({ items }) => items.length > 0);

/** Returns the submenus Evidence and Repairs of one object. */
export const menusOn = (offers: DrillOffers, id: string, send: SendRequest): ExtraGroup[] => {
  const { evidence, repairs } = requestsOn(offers, id);
  const entry = (one: DrillRequest) => actionOf(one, send, one.label, GUESS_PRICE);
  return groupsOf(evidence.map(entry), repairs.map(entry));
};

export const cardGroupsOn = (offers: DrillOffers, id: string, send: SendRequest): ExtraGroup[] => {
  const { evidence, repairs } = requestsOn(offers, id);
  const entry = (one: DrillRequest) => actionOf(one, send, one.label);
  const items = repairs.map(entry);
  const all: Action = { id: 'all', label: 'Request a repair', icon: 'heal', items };
  return groupsOf(evidence.map(entry), items.length > MAX_ON_CARD ? [all] : items, GUESS_PRICE);
};

/** Sorts a long list of names, and splits it into submenus, so that each fits into the window. */
export const inRanges = (items: readonly Action[]): readonly Action[] => {
  if (items.length <= MAX_IN_MENU) return items;
  const sorted = items.toSorted((a, b) => compareTexts(a.label, b.label));
  const size = Math.max(MAX_IN_MENU, Math.ceil(items.length / MAX_IN_MENU));
  return Array.from({ length: Math.ceil(items.length / size) }, (_, i) => {
    const some = sorted.slice(i * size, (i + 1) * size);
    const label = `${some[0].label} to ${some.at(-1)!.label}`;
    return some.length === 1 ? some[0] : { id: label, label, items: inRanges(some) };
  });
};

/** Returns everything that the drill offers. With `isFlat`, as for the search, each entry has its whole text. */
export const allMenus = (offers: DrillOffers | null, send: SendRequest, isFlat = false): ExtraGroup[] => {
  if (!offers) return [];
  const entry = (one: DrillRequest, label = one.text) => actionOf(one, send, label, GUESS_PRICE);
  const byName = (label: string, kinds: readonly RepairObject[], of: (name: string) => DrillRequest) => {
    const items = kinds
      .flatMap((wanted) => offers.objects.filter(({ kind }) => kind === wanted))
      .map(({ name }) => entry(of(name), isFlat ? undefined : name));
    return isFlat || items.length === 0 ? items : [{ id: label, label, items: inRanges(items) }];
  };
  const evidence = offers.evidenceKinds.flatMap((kind) =>
    kind === 'call'
      ? [entry(evidenceRequest(offers, kind))]
      : byName(inquiryText({ evidence: kind, of: '' }).trim(), EVIDENCE_OBJECTS[kind], (name) =>
          evidenceRequest(offers, kind, name),
        ),
  );
  return groupsOf(evidence, [
    ...listedRequests(offers).map((one) => entry(one)),
    ...offers.work.flatMap((one) => byName(one.text, [one.of], (name) => workRequest(offers, one, name))),
  ]);
};
