/** The state of equipment and of outside services, as the picture and its details word it. */
import { equipmentReturnOf } from '../../../simulation/domain/backup/equipment-return.ts';
import { recoveryMsOf } from '../../../simulation/domain/backup/equipment.ts';
import { timeLeftText } from '../../../simulation/domain/diagnosis/wording.ts';
import type { Server } from '../../../simulation/domain/records/hardware.ts';
import { formatDuration } from '../../../lib/format/format.ts';
import type { DatacenterState } from '../../store/datacenter-store.ts';

const WORDS = { failure: 'Failed', power: 'No power', fire: 'Destroyed', attack: 'Disconnected' };

/** `captions` has the longest first. */
export const equipmentAppearance = (server: Server, { tables, at }: DatacenterState) => {
  const { down, outside } = server.equipment!;
  if (!down)
    return { status: 'ok' as const, fate: '', captions: [outside ? 'Outside service' : 'Equipment'] };
  const due = equipmentReturnOf(server, [...tables.faults.values()]);
  const until = due === null ? [] : [`${WORDS[down]}, back in ${timeLeftText(due - at)}`];
  return { status: 'error' as const, fate: WORDS[down].toLowerCase(), captions: [...until, WORDS[down]] };
};

export const aboutEquipment = (equipment: NonNullable<Server['equipment']>): string =>
  equipment.outside
    ? 'An outside service, which never fails here'
    : `Takes ${formatDuration(recoveryMsOf(equipment))} to replace`;
