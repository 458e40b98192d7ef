/**
 * The evidence and repairs that a drill offers, and the object on which each stands. Placement uses only texts and
 * kinds of object, so that it reveals no cause.
 */
import {
  EVIDENCE_DURATIONS,
  inquiryText,
  type EvidenceKind,
} from '../../../../simulation/domain/exercise/evidence.ts';
import type { DrillAction, ShownDrill } from '../../../../simulation/domain/exercise/exercise.ts';
import {
  openRepairIn,
  REPAIR_OBJECTS,
  requestFor,
  type RepairObject,
} from '../../../../simulation/domain/exercise/repairs.ts';
import type { SimMs } from '../../../../simulation/domain/units.ts';
import type { DatacenterState } from '../../../../console/store/datacenter-store.ts';

type NamedObject = { id: string; name: string; kind: RepairObject };

export type DrillOffers = Pick<ShownDrill, 'evidenceKinds' | 'evidence' | 'repairs' | 'work' | 'seat'> & {
  objects: NamedObject[];
};

export type DrillRequest = {
  body: Extract<DrillAction, { kind: 'evidence' | 'repair' }>;
  /** The whole text. `label` is the text for the card of its object. */
  text: string;
  label: string;
  takes: SimMs;
  isPending: boolean;
};

export const runningDrillIn = ({ exercise }: Pick<DatacenterState, 'exercise'>): ShownDrill | null =>
  exercise?.kind === 'drill' && exercise.phase === 'running' ? exercise : null;

/** Returns null unless a drill is running. */
export const drillOffersIn = (state: DatacenterState): DrillOffers | null => {
  const drill = runningDrillIn(state);
  if (!drill) return null;
  const { evidenceKinds, evidence, repairs, work, seat } = drill;
  const objects = REPAIR_OBJECTS.flatMap((kind) =>
    [...state.tables[`${kind}s`].values()].map(({ id, name }) => ({ id, name, kind })),
  );
  return { evidenceKinds, evidence, repairs, work, seat, objects };
};

/** The kinds of object that each kind of evidence is about. */
export const EVIDENCE_OBJECTS: Record<EvidenceKind, readonly RepairObject[]> = {
  ping: ['host', 'vm'],
  controller: ['host'],
  call: [],
};

const EVIDENCE_LABELS = { ping: 'Ping', controller: 'Ask its management controller', call: 'Call' };

export const evidenceRequest = (offers: DrillOffers, evidence: EvidenceKind, of?: string): DrillRequest => {
  const last = offers.evidence.findLast((one) => one.evidence === evidence && one.of === of);
  return {
    body: { kind: 'evidence', evidence, of },
    text: inquiryText({ evidence, of }, offers.seat?.other),
    label: `${EVIDENCE_LABELS[evidence]}${last?.answer ? ' again' : ''}`,
    takes: EVIDENCE_DURATIONS[evidence],
    isPending: last?.answer === null,
  };
};

type Repair = { id: string; text: string; takes: SimMs };

const repairRequest = ({ repairs }: DrillOffers, { id, text, takes }: Repair): DrillRequest => {
  const plain = text.replaceAll('*', '');
  return {
    body: { kind: 'repair', repair: id },
    text: plain,
    label: plain,
    takes,
    isPending: repairs.some((one) => one.id === id && one.endsAt !== null && one.outcome === null),
  };
};

/** Returns the request for a repair whose object the learner names. */
export const workRequest = (offers: DrillOffers, { id, text, takes }: Repair, name: string): DrillRequest =>
  repairRequest(offers, { id: requestFor(id, name), text: `${text} ${name}`, takes });

/** Returns the repairs whose text is complete. */
export const listedRequests = (offers: DrillOffers): DrillRequest[] =>
  offers.repairs.filter(({ id }) => !openRepairIn(offers.work, id)).map((one) => repairRequest(offers, one));

const spaced = (text: string): string => ` ${text.replaceAll(/[^\p{L}\p{N}_-]+/gu, ' ').trim()} `;

/**
 * Returns the listed repairs that stand on an object. Unless each names exactly one object, none does: a repair that
 * stood out from the others would be a hint.
 */
const listedOn = (offers: DrillOffers, object: NamedObject): DrillRequest[] => {
  const listed = listedRequests(offers);
  const named = listed.map(({ text }) =>
    offers.objects.filter(({ name }) => spaced(text).includes(spaced(name))),
  );
  return named.every(({ length }) => length === 1) ? listed.filter((_, i) => named[i][0] === object) : [];
};

export const requestsOn = (
  offers: DrillOffers,
  id: string,
): Record<'evidence' | 'repairs', DrillRequest[]> => {
  const object = offers.objects.find((one) => one.id === id);
  if (!object) return { evidence: [], repairs: [] };
  const { kind, name } = object;
  return {
    evidence: offers.evidenceKinds
      .filter((one) => EVIDENCE_OBJECTS[one].includes(kind))
      .map((one) => evidenceRequest(offers, one, name)),
    repairs: [
      ...offers.work.filter(({ of }) => of === kind).map((one) => workRequest(offers, one, name)),
      ...listedOn(offers, object),
    ],
  };
};
