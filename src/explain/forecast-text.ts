/** The forecast of a kill as sentences. */
import { formatMB, formatQuantity } from '../format/format.ts';
import type { KillForecast } from './kill-forecast.ts';

const machines = (count: number): string => formatQuantity(count, 'virtual machine');

const quorumText = (forecast: KillForecast): string => {
  const { name, quorum, cluster, survivors, votes, total, need, claimsWitness } = forecast;
  const witness = forecast.witness === 'share' ? 'file share witness' : 'witness disk';
  const count = `${votes} of ${total} votes, ${need} needed`;
  const left = `${formatQuantity(survivors, 'node')} left`;
  const claim = claimsWitness
    ? `; the ${witness} votes again as soon as another node has brought it online`
    : '';
  switch (quorum) {
    case 'unaffected':
      return cluster === null
        ? `${name} is not a cluster node, so no other host takes over its virtual machines.`
        : `${name} is not an active node of ${cluster}, so no vote is lost.`;
    case 'kept':
      return `${cluster} keeps quorum: ${left}, ${count}${claim}.`;
    case 'challenged':
      return `${cluster} keeps quorum after arbitration for the ${witness}: ${left}, ${count}.`;
    case 'lost':
      return `${cluster} loses quorum and stops: ${left}, ${count}.`;
    case 'alone':
      return `${name} is the last active node of ${cluster}, so the cluster goes down immediately.`;
  }
};

const hitText = ({ name, hit, moving, staying }: KillForecast): string => {
  if (hit.length === 0) return `No virtual machine is running on ${name}.`;
  const [go, lose, restart, stay] =
    hit.length === 1 ? ['goes', 'loses', 'restarts', 'stays'] : ['go', 'lose', 'restart', 'stay'];
  const down = `${machines(hit.length)} ${go} down`;
  if (staying.length === 0) return `${down}, ${lose} all data in memory and ${restart} on other nodes.`;
  if (moving.length === 0) return `${down}, ${lose} all data in memory and ${stay} down.`;
  return `${down} and ${lose} all data in memory. ${moving.length} ${moving.length === 1 ? 'restarts' : 'restart'} on other nodes, but ${staying.length} cannot be restarted there and ${staying.length === 1 ? 'stays' : 'stay'} down.`;
};

/** The short form, beside a button. */
export const forecastSummary = (forecast: KillForecast): string =>
  forecast.off
    ? 'Already powered off.'
    : [hitText(forecast), quorumText(forecast), alsoDownText(forecast)].filter(Boolean).join(' ');

const alsoDownText = ({ alsoDown }: KillForecast): string =>
  alsoDown.length === 0
    ? ''
    : `${machines(alsoDown.length)} on the other nodes ${alsoDown.length === 1 ? 'goes' : 'go'} down with the cluster.`;

/** Warned of only where it can be known: all of them together need more than all nodes have. */
export const memoryWarning = ({ neededMB, freeMB }: KillForecast): string | null =>
  neededMB > freeMB
    ? `These virtual machines need ${formatMB(neededMB)} of memory, but the other nodes have only ${formatMB(freeMB)} free, so not all of them can start. The cluster ignores memory when it chooses a node.`
    : null;
