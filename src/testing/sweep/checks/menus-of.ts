/**
 * Builds an object's menus and cards with the console's own code, using callbacks that only record what an entry
 * starts.
 */
import { directActions } from '../../../simulation/domain/actions.ts';
import type { HostId } from '../../../simulation/domain/ids.ts';
import { cardActions, type CardTools } from '../../../console/view-models/picture/card-actions.ts';
import { cardOf } from '../../../console/view-models/picture/card.ts';
import { lookUpId } from '../../../console/view-models/picture/topology.ts';
import type { Opened } from '../../../console/view-models/testing/datacenter.ts';
import { hostActions } from '../../../console/features/hosts/actions/host-actions.ts';
import { jobActions } from '../../../console/features/jobs/job-actions.ts';
import { itemActions } from '../../../console/features/library/library-actions.ts';
import { partActions } from '../../../console/features/map/part-actions.ts';
import { arrayActions, lunActions, poolActions } from '../../../console/features/storage/lun-actions.ts';
import { selectionActions } from '../../../console/features/virtual-machines/actions/selection-actions.ts';
import type { CommandName } from '../../../simulation/protocol/commands.ts';
import { jobRows } from '../../../console/store/selectors/job-rows.ts';
import { lunRows } from '../../../console/store/selectors/storage/lun-rows.ts';
import type { Action } from '../../../console/ui/menus/action.ts';

/** An entry sends an action, or opens a dialog for one on an object. */
export type Started = { name: CommandName; args: object } | { name: CommandName; on: string | null };

const callbacksOf = (note: (started: Started) => void) => {
  const nowhere = () => {};
  const opens = (name: CommandName) => (on: string) => note({ name, on });
  const inject: CardTools['inject'] = (fault) => note({ name: 'injectFault', args: { fault } });
  return {
    order: async (name: CommandName, args: object) => (note({ name, args }), false),
    onCommand: (name: CommandName, on: string | null) => note({ name, on }),
    inject,
    onKill: (host: HostId) => inject({ kind: 'nodePowerLoss', host }),
    onPause: opens('pauseNode'),
    onResume: (host: HostId) => note({ name: 'resumeNode', args: { host } }),
    onEvacuate: opens('evacuateNode'),
    onMaintain: opens('startMaintenanceMode'),
    onDialog: (dialog: object) => {
      const { kind, lun, vms, to, replica } = dialog as {
        kind?: string;
        lun: { id: string };
        vms?: string[];
        to?: HostId;
        replica?: string;
      };
      if (kind === 'delete') note({ name: 'deleteLun', on: lun.id });
      const step = directActions('vm').find((name) => name === replica);
      if (step) note({ name: step, on: vms![0] });
      if (to) note({ name: 'quickMigrate', args: { vm: vms![0], to } });
    },
    onHeal: nowhere,
    onBringBack: nowhere,
    onInject: nowhere,
    onConnect: nowhere,
    onVms: nowhere,
    onTab: nowhere,
    goTo: nowhere,
    within: null,
    readOnly: undefined,
    isRedacted: false,
  };
};

/** Returns an object's menus. Call it inside `lab.atOnce`. */
export const menusOf = (
  lab: Opened,
  id: string,
  note: (started: Started) => void,
): Record<string, Action[]> => {
  const { tables } = lab.state();
  const callbacks = callbacksOf(note);
  const { order, readOnly } = callbacks;
  const its = <Row extends { id: string }>(rows: (of: Opened['store']) => readonly Row[], kind: string) =>
    id.startsWith(`${kind}:`) ? rows(lab.store).filter((row) => row.id === id) : [];
  const [card, array] = [cardOf(tables, id), lookUpId(tables.arrays, id)];
  const ofHosts = {
    clusters: [...tables.clusters.values()],
    faults: [...tables.faults.values()],
    state: lab.state(),
  };
  const ofVms = {
    tables,
    client: undefined as never,
    elsewhere: callbacks,
    isMenu: true,
    isRedacted: false,
    onConnect: callbacks.onConnect,
  };
  return {
    Overview: partActions(tables, id, callbacks),
    card: card ? cardActions(card, callbacks) : [],
    Hosts: its(lab.hosts, 'host').flatMap((row) =>
      hostActions(row, { ...ofHosts, order, callbacks, readOnly }),
    ),
    'Virtual Machines': selectionActions(new Set(lookUpId(tables.vms, id) && [id]), {
      ...ofVms,
      order,
      readOnly,
    }),
    Storage: [
      ...lunActions(its(lunRows, 'lun').at(0), callbacks),
      ...(array ? (array.pool ? poolActions : arrayActions)(array, callbacks) : []),
    ],
    Library: itemActions(lookUpId(tables.library, id), callbacks),
    Jobs: its(jobRows, 'job').flatMap((row) =>
      jobActions(row, { tables, runAction: order, callbacks, readOnly }),
    ),
  };
};
