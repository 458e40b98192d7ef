import { faultValues, isChoice, isTarget, type Fault } from '../faults.ts';
import type { SimEvent } from '../events.ts';
import { windowsEventIdsText, SIM_EVENTS } from '../events.ts';
import type { AnyId, Ids } from '../ids.ts';
import { ENCRYPTED_COPY } from '../machines/encryption.ts';
import { IN_POOL, POOL_TEXTS } from '../pools/wording.ts';
import type { SimMs } from '../units.ts';
import { ESX_TEXTS, isOnEsx } from '../vmware/wording.ts';

/** Returns the name of an entity, or the id itself if the entity is gone. */
export type NameOf = (id: AnyId) => string;

/**
 * Defaults for missing event data. Events omit a figure that is as in 2008, and those stored by earlier releases do not
 * name their side.
 */
const UNSTATED: Partial<Record<string, string>> = { missed: 'five', side: 'nodes' };

/** A placeholder for a name or value. `{votes|vote|votes}` gives a number with its singular or plural noun. */
const WORD = /\{(\w+)(?:\|([^|}]+)\|([^|}]+))?\}/g;

/** A recovery from an encrypted copy brings back no work, however recent the copy is. */
const ENCRYPTED_TEXTS: Partial<Record<SimEvent['kind'], string>> = {
  backupRestored: '{vm} was restored from its backup to {lun}, but the data in that backup is encrypted',
  replicaFailedOver: '{vm} was failed over to its replica on {host}, but the data there is encrypted',
};

const templateOf = (event: SimEvent): string =>
  (isOnEsx(event) && ESX_TEXTS[event.kind]) ||
  (event.data?.storage === IN_POOL.storage && POOL_TEXTS[event.kind]) ||
  (event.data?.copy === ENCRYPTED_COPY.copy && ENCRYPTED_TEXTS[event.kind]) ||
  SIM_EVENTS[event.kind].text;

/** Describes an event, without its time, as a clause that works alone, within a line, and after "because". */
export const eventText = (event: SimEvent, nameOf: NameOf): string =>
  templateOf(event).replace(WORD, (_, word: string, one?: string, several?: string) => {
    const id = event.ids[word as keyof Ids];
    if (id !== undefined) return word === 'job' ? id.slice('job:'.length) : nameOf(id);
    const value = event.data?.[word] ?? UNSTATED[word] ?? '?';
    return one === undefined ? String(value) : `${value} ${value === 1 ? one : several}`;
  });

/** Like `eventText`, but capitalized, unless it begins with a name. */
export const eventSentence = (event: SimEvent, nameOf: NameOf): string => {
  const text = eventText(event, nameOf);
  return SIM_EVENTS[event.kind].text.startsWith('{') ? text : text.charAt(0).toUpperCase() + text.slice(1);
};

/** `mm:ss.mmm`, with hours and days in front once they are needed: the trace's first column. */
export const traceTime = (at: SimMs): string => {
  const ms = at % 1000;
  const s = Math.floor(at / 1000) % 60;
  const m = Math.floor(at / 60_000) % 60;
  const h = Math.floor(at / 3_600_000);
  const two = (n: number) => String(n).padStart(2, '0');
  return `${h > 0 ? `${two(h)}:` : ''}${two(m)}:${two(s)}.${String(ms).padStart(3, '0')}`;
};

/** One line of a trace: time, area, sentence, and the Windows event ids where there are some. */
export const traceLine = (event: SimEvent, nameOf: NameOf): string => {
  const numbers = windowsEventIdsText(event);
  const events = numbers && `  [${numbers}]`;
  return `${traceTime(event.at)}  ${SIM_EVENTS[event.kind].area.padEnd(9)} ${eventText(event, nameOf)}${events}`;
};

/** Returns the names of a fault's targets. */
export const faultSubject = (fault: Fault, nameOf: NameOf): string =>
  faultValues(fault)
    .flatMap(([, field, value]) => {
      // Choices with their default value are omitted.
      if (isChoice(field))
        return value === field.defaultValue ? [] : [`${field.label.toLowerCase()} ${String(value)}`];
      return isTarget(field) ? [value].flat().map((id) => nameOf(id as AnyId)) : [];
    })
    .join(', ') || 'the datacenter';
