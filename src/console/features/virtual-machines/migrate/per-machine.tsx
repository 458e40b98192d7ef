import type { MigrationForecast } from '../../../api-hooks/forecasts.ts';
import { estimateText } from '../../../../simulation/domain/forecasts/forecast.ts';
import { useNameOf } from '../../../store/hooks.tsx';
import type { TargetChoice } from './choices.ts';
import { seconds } from '../details/phases.ts';

type PerMachineProps = { parts: readonly TargetChoice[]; forecast: MigrationForecast | undefined };

/** Lists each machine with its target and its downtime when all migrate together, or the reason why it stays. */
export function PerMachine({ parts, forecast }: PerMachineProps) {
  const nameOf = useNameOf();
  return (
    <table className="ui-table vm-table">
      <caption>{parts.length === 1 ? `To ${nameOf(parts[0].host)}` : 'To several nodes'}</caption>
      <thead>
        <tr>
          <th scope="col">Virtual machine</th>
          <th scope="col">Node</th>
          <th scope="col">Downtime</th>
        </tr>
      </thead>
      <tbody>
        {parts.flatMap(({ host, able, refused }) => [
          ...able.map(({ vm }) => {
            const predicted = forecast?.machines.find((one) => one.vm === vm);
            return (
              <tr key={vm}>
                <th scope="row">{nameOf(vm)}</th>
                <td>{nameOf(host)}</td>
                <td>
                  {predicted?.downtime
                    ? estimateText(predicted.downtime, seconds)
                    : predicted && `Will fail: ${predicted.why}`}
                </td>
              </tr>
            );
          }),
          ...refused.map(({ vm, why }) => (
            <tr key={vm}>
              <th scope="row">{nameOf(vm)}</th>
              <td colSpan={2} className="ui-muted">
                Stays: {why}
              </td>
            </tr>
          )),
        ])}
      </tbody>
    </table>
  );
}
