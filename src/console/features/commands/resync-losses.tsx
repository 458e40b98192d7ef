/** Warns which data the resynchronization of an array overwrites, before the user submits the form. */
import { overwriteText } from '../../../simulation/domain/array-replication/text.ts';
import { useDatacenter } from '../../store/hooks.tsx';

/** `array` may be the source or the target of the replication. */
export function ResyncLosses({ array }: { array: unknown }) {
  const text = useDatacenter(({ tables: { arrays } }) => {
    const { name, replication } =
      [...arrays.values()].find((it) => it.replication && (it.id === array || it.replication.to === array)) ??
      {};
    if (!replication?.suspended) return '';
    const target = arrays.get(replication.to)!.name;
    return overwriteText(replication, target) || `${target} gets the data of ${name}.`;
  });
  return (
    text && (
      <p>
        <strong>{text}</strong>
      </p>
    )
  );
}
