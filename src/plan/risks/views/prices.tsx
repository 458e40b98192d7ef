/** Requests the price of each fix once the analysis has found it, and caches the price as long as the analysis. */
import { createContext, use, useEffect } from 'react';
import { useStore as useValueOf } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
import { notPricedIn } from '../../../simulation/domain/business-figures/not-priced.ts';
import type { Recommendation } from '../../cost/model/recommend.ts';
import type { RisksJob } from '../model/analysis.ts';
import type { FixCandidate } from '../../../simulation/domain/replay/applied-change.ts';
import { priceLabels, fixCandidatesIn } from '../model/prices.ts';
import type { RequestPrices, FixValue, PriceRequest } from '../model/prices.ts';
import type { AnalysisRun } from './use-analysis.ts';

/** The request for a price has failed. */
type Failure = { reason: string; tryAgain: () => void };
/** Prices, keyed by the fix candidate as JSON. */
type Known = Readonly<Partial<Record<string, FixValue | Failure | null>>>;
type Pricing = StoreApi<{ known: Known; isAsking: boolean }>;
type PriceQueryBase = Omit<PriceRequest, 'trials'>;

const newPricing = (): Pricing => createStore(() => ({ known: {}, isAsking: false }));
const NO_JOB = newPricing();
/** Two price caches per job: one for a buyer, and one for an owner of the hardware. */
const pricings = new WeakMap<RisksJob, Pricing[]>();
const pricingOf = ({ job, alreadyOwned }: PriceQueryBase): Pricing =>
  (pricings.get(job) ?? pricings.set(job, [newPricing(), newPricing()]).get(job)!)[Number(alreadyOwned)];

const price = async (asked: PriceQueryBase, keys: readonly string[], ask: RequestPrices) => {
  const pricing = pricingOf(asked);
  if (pricing.getState().isAsking) return;
  pricing.setState({ isAsking: true });
  const tryAgain = () =>
    pricing.setState(({ known }) => ({
      known: { ...known, ...Object.fromEntries(keys.map((key) => [key, undefined])) },
    }));
  const prices = await ask({ ...asked, trials: keys.map((key) => JSON.parse(key) as FixCandidate) }).catch(
    (error: unknown) => keys.map(() => ({ reason: (error as Error).message, tryAgain })),
  );
  const found = Object.fromEntries(keys.map((key, i) => [key, prices[i] ?? null]));
  pricing.setState(({ known }) => ({ known: { ...known, ...found }, isAsking: false }));
};

/** Returns the prices of the fixes that Cost has already priced as designs. */
const billedIn = ({ all, excluded, yours, currency, years }: Recommendation): Known =>
  Object.fromEntries(
    [...all, ...excluded].flatMap(({ design: { source, staysOnVmware }, bill }) => {
      if (source.kind !== 'fixed' || source.scenario || staysOnVmware) return [];
      const value = {
        currency,
        years,
        price: bill.total - yours.bill.total,
        // Cost tries processor compatibility only on a version that has it.
        caveats: notPricedIn(source.trial.changes.filter(({ kind }) => kind !== 'processorCompatibility')),
      };
      return [[JSON.stringify(source.trial), value]];
    }),
  );

/** Returns the known prices, and requests all missing ones together, from one worker at a time. */
export const usePrices = (
  { result }: AnalysisRun,
  ask: RequestPrices,
  decision?: Recommendation,
): { known: Known; isComplete: boolean } => {
  const alreadyOwned = useAnswer('targets').data?.alreadyOwned;
  const job = alreadyOwned === undefined ? undefined : result?.job;
  const { known, isAsking } = useValueOf(job ? pricingOf({ job, alreadyOwned }) : NO_JOB);
  const all = new Set(
    result ? fixCandidatesIn(result.analysis).map((candidate) => JSON.stringify(candidate)) : [],
  );
  const open = [...all].filter((key) => known[key] === undefined);
  useEffect(() => {
    if (job && open.length > 0 && !isAsking) void price({ job, alreadyOwned }, open, ask);
  }, [job, alreadyOwned, open, isAsking, ask]);
  return { known: { ...known, ...(decision && billedIn(decision)) }, isComplete: open.length === 0 };
};

export const PricesContext = createContext<Known>({});

/** `isShort` is for the card, which has no room for several caveats, and shows no amount without them. */
export function Price({ trial, isShort = false }: { trial: FixCandidate; isShort?: boolean }) {
  const value = use(PricesContext)[JSON.stringify(trial)];
  if (value && 'reason' in value)
    return (
      <p className="risks-price">
        <b>The price could not be calculated.</b> <span>{value.reason}</span>{' '}
        <LinkButton onClick={value.tryAgain}>Try again</LinkButton>
      </p>
    );
  const { cost, rest } =
    value === undefined ? { cost: '', rest: 'Calculating the price…' } : priceLabels(value);
  if (isShort && value && value.caveats.length > 1)
    return (
      <p className="risks-price" title={`${cost} ${rest}`}>
        Partly priced: see All failures.
      </p>
    );
  return (
    <p className="risks-price" aria-busy={value === undefined}>
      <b>{cost}</b> <span>{rest}</span>
    </p>
  );
}
