/** For every fault of the catalogue: a drill hides it, and hides nothing that Windows would show. */
import { describe, expect, it } from 'vitest';
import { OPERATIONS } from '../../../api/contract/operations.ts';
import { objectOf, type Warning } from '../../../simulation/domain/diagnosis/warnings.ts';
import { windowsEventsOf } from '../../../simulation/domain/events.ts';
import { FAULT_CATALOGUE, FAULT_KINDS, type FaultKind } from '../../../simulation/domain/faults.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { isFrozen } from '../../../simulation/domain/outages/freezes.ts';
import { KINDS, type Kind } from '../../../simulation/domain/records.ts';
import { same } from '../../../lib/same.ts';
import { MINUTE, SECOND } from '../../../simulation/domain/units.ts';
import { runTimedAction } from '../../../simulation/engine/wiring/by-name.ts';
import { diagnose } from '../../../simulation/engine/answers/diagnosis/diagnose.ts';
import { answer } from '../../../simulation/engine/answers/queries.ts';
import { createEngine } from '../../../simulation/engine/engine.ts';
import { datacenter } from '../../../simulation/engine/testing/datacenters.ts';
import { inject } from '../../../simulation/engine/testing/run.ts';
import { headlineOf } from '../../../console/view-models/headline/headline.ts';
import { currentOutage } from '../../../console/view-models/outages/outage.ts';
import { currentProblems } from '../../../console/view-models/problems/problems.ts';
import { heartbeatText } from '../../../console/features/virtual-machines/details/guest-heartbeat.ts';
import type { Answer } from '../../../simulation/protocol/queries.ts';
import { readState } from '../../../simulation/protocol/saved.ts';
import {
  applyFrames,
  createDatacenterStore,
  type DatacenterState,
} from '../../../console/store/datacenter-store.ts';
import { freeMemory } from '../../../console/store/selectors/hosts/host-memory.ts';
import { hostRowsIn } from '../../../console/store/selectors/hosts/host-rows.ts';
import { lunRowsIn } from '../../../console/store/selectors/storage/lun-rows.ts';
import { vmRowIn } from '../../../console/store/selectors/vms/vm-rows.ts';
import { redactAnswer } from '../../worker/redaction/answers.ts';
import { redactRecords } from '../../worker/redaction/records.ts';
import { REDACTOR } from '../../worker/redaction/redactor.ts';
import { redactWarnings } from '../../worker/redaction/warnings.ts';
import { ALL_OFFERS } from '../../../testing/actions/all-offers.ts';
import { openRedactedLab, scenarioWith, stateOf } from './redacted-lab.ts';
import { planCost } from '../../../plan/years/worker/averages/client.ts';

/** What an administrator reads in Windows and Virtual Machine Manager. */
const visibleIn = (state: DatacenterState) => {
  const { tables, events } = state;
  return {
    events: events
      .filter((event) => windowsEventsOf(event).length > 0)
      .map((event) => ({ ...event, cause: 0 })),
    machines: [...tables.vms.values()].map((vm) => {
      const { status, serving, hostName, ownerName, downSince } = vmRowIn(state, vm.id)!;
      return [status, serving && !isFrozen(vm), hostName, ownerName, downSince, heartbeatText(vm)];
    }),
    hosts: hostRowsIn(state).map(({ id, power, node, paths }) => {
      const host = tables.hosts.get(id)!;
      const links = host.nics.map(({ link }) => link);
      return [power, node, paths, links, host.guestNetwork, host.vmms, freeMemory(host, tables)];
    }),
    luns: lunRowsIn(state).map(({ state: disk, ownerName, freeMB, paths }) => [
      disk,
      ownerName,
      freeMB,
      paths,
    ]),
    resources: [...tables.resources.values()].map((resource) => resource.state),
    jobs: [...tables.jobs.values()],
  };
};

/** The fields that a fault may change for a learner at the instant at which it happens. */
const OBSERVABLE: Partial<Record<Kind, string>> = {
  hosts:
    'power vms mounted nics guestLink guestNetwork pathsLost pressureMB vmms otherOs otherUpdates speedPercent',
  nodes: 'phase',
  components: 'silences',
  vms: 'phase connected silentSince outage lastFact memoryLost coldBootAt surge replica checkpoint checkpoints disks',
  luns: 'access usedMB mountedOn reservedBy lost unreachableFrom frozen inPool growth',
  arrays: 'down controllersOut stallUntil rebuildUntil dataLost replication pool disks capacityMB',
  flows: 'stalled done rate since',
  stores: 'lost',
};

const changedByInjecting = (kind: FaultKind): string[] => {
  const { engine, order } = scenarioWith(kind);
  const seen = () =>
    new Map(
      KINDS.flatMap((table) =>
        redactRecords(table, structuredClone(answer(engine, 'entities', { kind: table }))).map(
          (record) => [record.id, { table, fields: record as Record<string, unknown> }] as const,
        ),
      ),
    );
  const before = seen();
  runTimedAction(engine, order);
  return [...seen()].flatMap(([id, { table, fields }]) =>
    Object.keys(fields)
      .filter((field) => !same(fields[field], before.get(id)?.fields[field]))
      .filter((field) => field !== 'timer' && !OBSERVABLE[table]?.split(' ').includes(field))
      .map((field) => `${table}.${field}`),
  );
};

const QUERIES: Partial<Record<string, string>> = {
  verdicts: ALL_OFFERS,
  deletion: 'vms=vm:1',
  copyThreats: 'action=backUpVm&fields={"vm":"vm:1"}',
  migrationForecast: 'move=vm:1>host:2',
  clusterProposal: 'node=host:1',
  actionForecast: 'action=shutDownHost&host=host:1',
  deploymentForecast: 'action=cloneVm&vm=vm:1&name=COPY&host=host:1',
  costForecast: 'ms=60000',
  performance: 'key=vms|running',
  replicaForecast: 'kind=test',
  replicaSetup: 'to=host:1',
  ratings: 'vms=vm:1',
  plannedRatings: 'ramMB=1024',
};

/** Options takes too long to ask for with each fault, and has its own test. */
const READS = Object.entries(OPERATIONS)
  .filter(([name, { method }]) => method === 'GET' && !['openapi', 'packedList', 'costPlan'].includes(name))
  .map(([name, { path }]) => `GET ${path.replaceAll(/\{(\w+)\}/g, '$1:1')}?${QUERIES[name] ?? ''}`)
  .concat(['faults', 'vms', 'hosts'].map((kind) => `GET /packed/${kind}`));

/** Whatever names a fault, or is known only to the diagnosis and to the simulation. */
const giveaways = (kind: FaultKind): RegExp => {
  const { label, inject } = FAULT_CATALOGUE[kind];
  const texts = [`"${kind}"`, `"${label}`, inject].map((text) => text.replaceAll(/[()]/g, '\\$&'));
  const general = [
    'injectFault',
    'faultInjected',
    'was injected',
    '"fault:\\d',
    '"kind":"hung"',
    '"cause":"(?!Hidden|")',
    '"member":"',
    '"down":\\["',
  ];
  // A service has a setting with the name of the fault `split`.
  return new RegExp(`(?!"split":(true|false))(${[...texts, ...general].join('|')})`);
};

const servicesIn = (reply: unknown) =>
  (reply as { value: Answer<'services'> }).value.items.map(({ name, state, since, trouble, cost }) => [
    name,
    state,
    since,
    trouble?.notice,
    cost,
  ]);

const ORDERLY = ['hidden', 'deciding', 'stopped', 'sharedLun'];

/** States of nodes, resources and disks that Windows shows. */
const SYMPTOMS =
  'off booting serviceRestarting joining isolated witnessFailed nameFailed array lunAccess pool replica'.split(
    ' ',
  );

const tellsCause = (warning: Warning): boolean =>
  !SYMPTOMS.includes(warning.kind) ||
  warning.causes.length + warning.repairs.length > 0 ||
  /"obstacle":"|"lacksDirectory":true|"why":"(?!unreachable|degraded|rebuilding|suspended|error)|stolen|notPresented/.test(
    JSON.stringify(warning),
  );

describe.each(FAULT_KINDS)('given the fault %s in a drill', (kind) => {
  it('when it happens, then only what Windows can observe changes in the records', () => {
    // A cluster that loses all of its nodes stops in the same instant, which anyone can see.
    const isOfStop = (field: string) =>
      (kind === 'sitePowerLoss' || kind === 'siteDestroyed') &&
      /^(clusters\.(component|down)|groups\.(owner|because)|resources\.(state|since|because|wanted))/.test(
        field,
      );
    expect([...new Set(changedByInjecting(kind))].filter((field) => !isOfStop(field))).toEqual([]);
  });

  it('when it takes its course, then no frame and no route names it, and all that Windows shows is there', async () => {
    const { scenario, order } = scenarioWith(kind);
    const { plain, isRedacted, api, reach, late, turn } = await openRedactedLab(scenario);
    const { at } = order;
    for (const after of [SECOND, 20 * SECOND, 3 * MINUTE]) {
      await reach(at + after);
      const [truth, seen] = [stateOf(plain), stateOf(isRedacted)];
      expect(truth.events.some((event) => event.data?.kind === kind)).toBe(true);
      expect(visibleIn(seen)).toEqual(visibleIn(truth));
      expect(seen.events.filter(({ cause }) => cause !== 0)).toEqual([]);
      expect(seen.diagnosis.machines.filter(({ blocker }) => !ORDERLY.includes(blocker.kind))).toEqual([]);

      expect(seen.diagnosis.clusters.filter(({ stop, absent }) => stop || absent.length > 0)).toEqual([]);
      expect(seen.diagnosis.warnings.filter(tellsCause)).toEqual([]);

      const store = createDatacenterStore();
      applyFrames(store, isRedacted.frames());
      const { tone } = headlineOf(store.getState(), currentOutage(store), currentProblems(store));
      const isDown = [...truth.tables.vms.values()].some(({ outage }) => outage?.planned === false);
      expect(isDown ? ['error'] : ['error', 'warning', 'busy', 'good', 'info']).toContain(tone);
      if (after !== 20 * SECOND) continue;

      for (const request of [
        ...READS,
        `GET /events?asOf=${at + SECOND}`,
        `GET /faults?asOf=${at + SECOND}`,
      ]) {
        const response = await api.send(request);
        // The answer 404 repeats the id that was asked for.
        const text = response.status === 404 ? '' : await response.text();
        const isAnswered = [200, 403, 404, 409].includes(response.status);
        expect([request, isAnswered, giveaways(kind).exec(text)?.[0]]).toEqual([request, true, undefined]);
      }
      const logged = await api.json<{ items: { id: number }[] }>('GET /events?limit=500');
      expect(logged.items.map(({ id }) => id)).toEqual(
        expect.arrayContaining(visibleIn(truth).events.map(({ id }) => id)),
      );
      const cluster = { cluster: 'cluster:1' } as const;
      expect(await isRedacted.query('validation', cluster)).toEqual(await plain.query('validation', cluster));
      expect(servicesIn(await isRedacted.query('services', {}))).toEqual(
        servicesIn(await plain.query('services', {})),
      );
    }
    const reloaded = late();
    await turn();
    expect(stateOf(reloaded).tables).toEqual(stateOf(isRedacted).tables);
    expect(JSON.stringify([isRedacted.frames(), reloaded.frames()])).not.toMatch(giveaways(kind));
    expect(JSON.stringify(plain.frames())).toMatch(giveaways(kind));
  });
});

describe('given a host that lost power in a drill', () => {
  const opened = async () => {
    const { scenario, order } = scenarioWith('nodePowerLoss');
    const lab = await openRedactedLab(scenario);
    await lab.reach(order.at + SECOND);
    return lab;
  };

  it.each([
    '/diagnosis',
    '/recovery-plan',
    '/chronicle',
    '/virtual-machines/vm:1/why',
    '/hosts/host:1/restart-forecast',
    '/action-forecast?action=nodePowerLoss&host=host:2',
    '/datacenter/saved',
    '/datacenter/reproduction',
  ])('when a program reads %s, then the answer says that this is hidden', async (path) => {
    expect(await (await opened()).api.problem(`GET ${path}`)).toMatchObject({
      status: 403,
      type: '/problems/hidden',
      detail: expect.stringContaining('hidden until the drill is finished'),
    });
  });

  it('when its warning is shown, then it is that of a host that was shut down', async () => {
    const { isRedacted } = await opened();
    const [warning] = stateOf(isRedacted).diagnosis.warnings;
    const { engine, order } = scenarioWith('nodePowerLoss');
    const host = objectOf(warning) as HostId;
    engine.order('shutDownHost', { host });
    engine.runUntil(order.at + 30 * MINUTE);
    const shutDown = redactWarnings(diagnose(engine.world).warnings);
    expect(shutDown).toEqual([{ ...warning, since: engine.world.hosts[host].power.since }]);
  });

  it('when Options is asked for, then it is that of the repaired datacenter, and nothing that leaves the worker names the fault', async () => {
    const { api, plain, isRedacted } = await opened();
    const { value: saved } = (await plain.query('saved', { withState: true })) as { value: Answer<'saved'> };
    readState(saved);
    expect(await api.json('GET /cost/plan')).toEqual(await planCost(saved.past.state!));
    expect(JSON.stringify(await isRedacted.query('repairedState', {}))).not.toMatch(
      /nodePowerLoss|injectFault|faultInjected/,
    );
  });

  it('when the learner starts the host, then the refusal does not name the fault', async () => {
    const { plain, isRedacted } = await opened();
    const host = [...stateOf(isRedacted).tables.hosts.values()].find(({ power }) => power.kind === 'off')!;
    expect(await plain.order('startHost', { host: host.id })).toMatchObject({
      facts: { fault: 'Node power loss' },
    });
    expect(await isRedacted.order('startHost', { host: host.id })).toEqual({
      ok: false,
      error: 'hidden',
      message: `${host.name} does not respond to the request to start. The cause is hidden until the drill is finished.`,
    });
  });
});

it('given a guest that can change its memory while it runs, when it hangs in a drill, then its properties do not reveal that', () => {
  const engine = createEngine(
    datacenter({ nodes: 2, vmsPerNode: 1, os: '2016', vm: () => ({ guest: 'windows-2016' }) }),
  );
  const query = { name: 'vmOptions', args: { vm: 'vm:1' } } as const;
  const options = () => answer(engine, query.name, query.args);
  const before = options();
  inject(engine, { kind: 'guestHang', vm: 'vm:1' });
  expect(before?.locks.ramMB).toBeUndefined();
  expect(options()?.locks.ramMB).toContain('must be running and responding');
  expect(redactAnswer(query, options())).toEqual({ ok: true, value: before });
});

describe('given a guest without the heartbeat component in a drill', () => {
  it('when it hangs or its application stops, then it looks the same', () => {
    const { engine, order } = scenarioWith('guestHang');
    runTimedAction(engine, order);
    const hung = Object.values(engine.world.vms).find(({ outage }) => outage !== null)!;
    const seenAs = (kind: 'hung' | 'applicationFailed') => {
      const phase = {
        kind: 'running',
        on: hung.lastHost,
        since: 0,
        guest: { kind, since: order.at },
      } as const;
      return redactRecords('vms', [{ ...hung, phase, silentSince: null, integrationServices: false }]);
    };
    expect(seenAs('hung')).toEqual(seenAs('applicationFailed'));
  });
});

describe('given an internal error in a drill', () => {
  it('when the window is notified, then it gets neither the details nor the steps to reproduce them', () => {
    const { scenario } = scenarioWith('guestHang');
    const reproduction = { scenario, commands: [] };
    const port = { postMessage: () => {}, onmessage: null };
    const redactedMessage = REDACTOR.message(
      { type: 'crashed', message: 'guestHang on vm:1', at: 0, before: null, reproduction },
      port,
      undefined,
    );
    expect(redactedMessage).toMatchObject({ type: 'crashed', reproduction: null });
    expect(JSON.stringify(redactedMessage)).not.toContain('guestHang');
  });
});
