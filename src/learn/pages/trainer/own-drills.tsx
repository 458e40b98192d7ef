import { OwnDrillList } from '../../views/trainer/own-drill-list.tsx';
import type { Exercises } from '../../../console/datacenters/exercises.ts';
import { beginDrill } from './begin-drill.ts';
import { savedDrills } from './saved-drills.ts';
import { isUnstored } from './stored-list.ts';
import { SendDrill } from './send.tsx';
import { useOwnDrills } from './use-own-drills.ts';

type OwnDrillsProps = { exercises: Exercises; onEdit: () => void; onClose: () => void };

export function OwnDrills({ exercises, onEdit, onClose }: OwnDrillsProps) {
  const { data = [], refetch } = useOwnDrills();
  return (
    <OwnDrillList
      drills={data.map((drill) => ({ ...drill, isStored: !isUnstored(drill) }))}
      begin={(file, keep) => beginDrill(exercises, file, keep)}
      remove={(id) => void savedDrills.remove(id).finally(() => void refetch())}
      Send={SendDrill}
      onEdit={onEdit}
      onClose={onClose}
    />
  );
}
