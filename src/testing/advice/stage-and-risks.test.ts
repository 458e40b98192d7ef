/** The stage breaks the part that the tile of Risks names. */
import { expect, it } from 'vitest';
import { createEngine } from '../../simulation/engine/engine.ts';
import { consoleOf } from '../../console/view-models/testing/datacenter.ts';
import { faultsFor, audienceRequestsOf } from '../../present/views/requests.ts';
import { savedAtStart } from '../../plan/risks/worker/job.ts';
import { analyze } from '../../plan/risks/worker/testing/analyze.ts';
import { worstPartsOf } from '../../plan/risks/worker/worst-parts.ts';
import { nameOfIn } from '../../console/store/name-of.ts';
import { membersOf } from '../../plan/risks/views/marked-map/members.ts';
import { productDatacenter } from '../datacenters/product-datacenters.ts';
import { worstCaseOf } from '../../plan/risks/model/worst-case.ts';

it.each(['reference', 'four-in-two-sites'] as const)(
  'given %s, then each request breaks the worst case of its kind in Risks',
  async (name) => {
    const scenario = productDatacenter(name);
    const [saved, state] = [savedAtStart(scenario), consoleOf(createEngine(scenario)).state()];
    const [members] = membersOf(state);
    const analysis = analyze({ saved });
    const requests = audienceRequestsOf(state, null).filter(({ asked }) => asked);
    expect(requests.length).toBeGreaterThan(2);
    for (const request of requests) {
      const { kind } = request.asked!();
      const { subject } = analysis.cases[worstCaseOf(analysis, members, kind)!];
      for (const fault of faultsFor(request, worstPartsOf({ saved, ...request.asked!() })))
        expect(subject).toContain(nameOfIn(state.tables)(Object.values(fault)[1] as never));
    }
  },
);
