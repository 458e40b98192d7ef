/** The types of resolvers. Each gets a request that fits its operation, and returns the body or throws a `Problem`. */
import type {
  AnswerOf,
  BodyOf,
  OperationName,
  ParamsOf,
  QueryOf,
} from '../../src/api/contract/operations.ts';
import type { View } from '../../src/api/contract/query.ts';
import type { CostAnswer } from '../../src/simulation/domain/business-figures/planning.ts';
import type { CauseProof, OutageSelection } from '../../src/simulation/domain/outages/contributors.ts';
import type { Scenario } from '../../src/simulation/domain/scenario.ts';
import type { Link } from '../../src/simulation/worker/client/link.ts';
import type { Saved } from '../../src/simulation/protocol/saved.ts';
import type { WorkerAccess } from './ask.ts';

/** Reads and checks a datacenter file or a saved datacenter. Returns its content or its problems. */
type ReadScenario = (
  file: unknown,
) => Promise<
  | { ok: true; scenario: Scenario; past: Saved | null }
  | { ok: false; problems: { field: string; reason: string; next: string }[] }
>;

export type ApiEnvironment = {
  link: Link;
  /** The URL of the app's folder, with a trailing slash. */
  base: URL;
  /** Returns the signal of the original request, which the copy that a service worker passes on does not follow. */
  signalOf?: (request: Request) => AbortSignal | undefined;
  readScenario: ReadScenario;
  /** Saves the open datacenter in My datacenters, and opens another one. */
  openOther: Link['open'];
  /** Returns the content of the file for a saved datacenter. */
  savedFile: (scenario: Scenario, past: Saved) => Promise<Record<string, unknown>>;
  /** Compares designs for a stored datacenter, outside the simulation worker. */
  planCost: (state: { version: number }) => Promise<CostAnswer>;
  /** Tests the causes of outages in the file of a saved datacenter, outside the simulation worker. */
  proveCauses: (saved: object, only: OutageSelection) => Promise<CauseProof>;
  /** The OpenAPI document as it was generated. */
  openApi: () => Promise<Record<string, unknown>>;
};

export type Call<N extends OperationName> = ApiEnvironment &
  WorkerAccess & {
    params: ParamsOf<N>;
    query: QueryOf<N>;
    body: BodyOf<N>;
    view: View;
    ifMatch: string | null;
    idempotencyKey: string | null;
    gesture: string | null;
  };

export type Resolvers = { [N in OperationName]: (call: Call<N>) => Promise<AnswerOf<N>> };
