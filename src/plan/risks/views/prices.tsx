/** Requests the price of each fix once the analysis has found it, and caches the price as long as the analysis. */
import { createContext, use, useEffect } from 'react';
import { useStore as useValueOf } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useAnswer } from '../../../console/api-hooks/use-current.ts';
import { LinkButton } from '../../../console/ui/controls/link-button.tsx';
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

/** Returns the known prices, and requests all missing ones together, from one worker at a time. */
export const usePrices = (
  { result }: AnalysisRun,
  ask: RequestPrices,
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
  return { known, isComplete: open.length === 0 };
};

export const PricesContext = createContext<Known>({});

export function Price({ trial }: { trial: FixCandidate }) {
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
  return (
    <p className="risks-price" aria-busy={value === undefined}>
      <b>{cost}</b> <span>{rest}</span>
    </p>
  );
}
