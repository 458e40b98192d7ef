/** Released editions of bundled drills whose scoring has changed since. One is loaded only to check a result that has its identity. */
import { DRILL_FORMATS } from './drill.ts';

/**
 * It is the file `public/earlier-drills/ID.json`, which never changes. With `format`, it differs from the present drill
 * only by that format and, before the fourth, its lack of `optional`. When the present drill changes, it is copied
 * to a folder there, which the id then names.
 */
type EarlierDrill = { id: string; identity: string; format?: 2 | 3 | 4 | 5 };

export const pathOfEarlier = ({ id, format }: EarlierDrill): string =>
  `${format && !id.includes('/') ? 'drills' : 'earlier-drills'}/${id}`;

/** Returns the edition, given the file at its path. */
export const fileOfEarlier = ({ format }: EarlierDrill, file: unknown): unknown => {
  if (!format) return file;
  const present = file as { checks: { optional?: boolean }[] };
  return {
    ...present,
    format: DRILL_FORMATS[format - 1],
    checks: present.checks.map((check) => {
      const { optional: _, ...earlier } = check;
      return format < 4 ? earlier : check;
    }),
  };
};

export const EARLIER_DRILLS: readonly EarlierDrill[] = [
  { id: 'after-the-blackout', identity: '1d84e140df8b3450' },
  { id: 'before-the-weekend', identity: '9763cdba5dbe2c3a' },
  { id: 'build-a-cluster', identity: '14ea1202adcc1a05' },
  { id: 'empty-a-host', identity: '85871a0476685164' },
  { id: 'four-minutes-of-battery', identity: 'b1afed7551c19699' },
  { id: 'four-minutes-too-long', identity: '2e9d10920fdb1767' },
  { id: 'place-a-new-server', identity: '97187bf022eeee4f' },
  { id: 'restart-two-hosts', identity: '15e53089df89acbf' },
  { id: 'site-a-is-silent', identity: '62911f37937b0ae3' },
  { id: 'sql-does-not-start', identity: '5112e45a64798b35' },
  { id: 'sql-is-unreachable', identity: '2c892710f1a7ccc7' },
  { id: 'the-active-node', identity: 'df6a6cb3b3e19672' },
  { id: 'the-electrician', identity: '65524fb41e9c8859' },
  { id: 'the-file-server-froze', identity: '59c317b37c9effec' },
  { id: 'the-file-server-is-paused', identity: '64a5a18cf72b4c53' },
  { id: 'the-other-room-is-silent', identity: '06d08c8654deeb7c' },
  { id: 'the-wrong-node-first', identity: '860ed5869c6f0409' },
  { id: 'two-hosts-left', identity: '247bba43c16cdaf9' },
  { id: 'two-interruptions', identity: 'acd1c22b68f1a4a6' },
  { id: 'second/bring-a-host-back', identity: 'a5b55fee7e346124' },
  { id: 'second/site-a-is-silent', identity: 'e92d5d76c194be50' },
  { id: 'second/sql-does-not-start', identity: '8ccc7315079af356' },
  { id: 'second/sql-is-unreachable', identity: '68cc274708bbf9d8' },
  { id: 'second/the-file-server-froze', identity: '2cc7a844a1624a1e' },
  { id: 'second/the-file-server-is-paused', identity: 'db02e9a8a9c72da9' },
  { id: 'second/the-other-room-is-silent', identity: 'b0c91ab864e33349' },
  { id: 'second/the-wrong-node-first', identity: '03664a816acbe4d6' },
  { id: 'second/two-interruptions', identity: '7e2ee7be2b715c2e' },
  { id: 'third/build-a-cluster', identity: 'c10f43693df8cea8' },
  { id: 'third/restart-two-hosts', identity: 'fdac255c731ca031' },
  { id: 'third/site-a-is-silent', identity: '9fc9a4ed7d756290' },
  { id: 'third/sql-is-unreachable', identity: '93fd81081c4c2e65' },
  { id: 'third/the-file-server-froze', identity: '4dda51d9b4a3f149' },
  { id: 'third/the-file-server-is-paused', identity: 'e8f71a391075d9a3' },
  { id: 'a-first-day-after-the-move', identity: 'e216c1ca378f7351', format: 3 },
  { id: 'after-the-blackout', identity: '97d9e2abc11aa712', format: 2 },
  { id: 'before-the-weekend', identity: '9f0b167d39860b4d', format: 2 },
  { id: 'bring-a-host-back', identity: '153e212605b36658', format: 3 },
  { id: 'empty-a-host', identity: '1df7ff213031526f', format: 2 },
  { id: 'fail-over-and-back', identity: '92e8ea42f3ecb737', format: 3 },
  { id: 'four-minutes-of-battery', identity: '9705787b59f5bca7', format: 2 },
  { id: 'four-minutes-too-long', identity: 'eba8af6accd92c8b', format: 2 },
  { id: 'patch-four-servers', identity: 'de9adcf5e126923e', format: 2 },
  { id: 'patch-night', identity: 'd4eb7670fcb945a0', format: 2 },
  { id: 'fifth/place-a-new-server', identity: 'ce427984ac50292a', format: 2 },
  { id: 'sql-does-not-start', identity: 'e608c54aa381af1b', format: 3 },
  { id: 'the-active-node', identity: 'b777c2740a5b2fd2', format: 2 },
  { id: 'fifth/the-electrician', identity: '873f7178e48525d2', format: 2 },
  { id: 'the-other-room-is-silent', identity: 'fc4853c7bf75533f', format: 3 },
  { id: 'the-wrong-node-first', identity: '5cedd2a8f10b7463', format: 3 },
  { id: 'fifth/two-hosts-left', identity: '95bed055bbeaf296', format: 2 },
  { id: 'two-interruptions', identity: '36db11110b3290b2', format: 3 },
  { id: 'a-first-day-after-the-move', identity: '4e7e47c22b17eccb', format: 4 },
  { id: 'after-the-blackout', identity: '730640dbdc0c6405', format: 4 },
  { id: 'before-the-weekend', identity: 'cf9084337c10f132', format: 4 },
  { id: 'bring-a-host-back', identity: '7bee37cc19764b85', format: 4 },
  { id: 'fifth/build-a-cluster', identity: '8a28e4149312c3c2', format: 4 },
  { id: 'empty-a-host', identity: 'ab6db6b81ee74a5b', format: 4 },
  { id: 'fail-over-and-back', identity: 'e940ee1ead0df6ab', format: 4 },
  { id: 'four-minutes-of-battery', identity: '0d1453c782caff3e', format: 4 },
  { id: 'four-minutes-too-long', identity: '33770adc3e61c3b3', format: 4 },
  { id: 'patch-four-servers', identity: 'ceb2d019ca2803c4', format: 4 },
  { id: 'patch-night', identity: 'e9be0b71ef95568a', format: 4 },
  { id: 'fifth/place-a-new-server', identity: 'e870cd52ec58f0a5', format: 4 },
  { id: 'restart-two-hosts', identity: 'fff6a53ea8130615', format: 4 },
  { id: 'fifth/site-a-is-silent', identity: '0b0cbaa11c0eb732', format: 4 },
  { id: 'sql-does-not-start', identity: 'a9a7e67ec7fdbdd4', format: 4 },
  { id: 'sql-is-unreachable', identity: '15d1e204ce10b59c', format: 4 },
  { id: 'fifth/the-acceptance-test', identity: '2e0f03cf2cc654ab', format: 4 },
  { id: 'the-active-node', identity: '98fa4dd70666ac5c', format: 4 },
  { id: 'fifth/the-electrician', identity: '092cf7ba2f9ae41e', format: 4 },
  { id: 'the-file-server-froze', identity: 'cc722a9ca131a87b', format: 4 },
  { id: 'the-file-server-is-paused', identity: '48f42f4f0240809f', format: 4 },
  { id: 'the-other-room-is-silent', identity: 'd4f02366826a4bff', format: 4 },
  { id: 'the-wrong-node-first', identity: '5501b0b9b98fdc57', format: 4 },
  { id: 'fifth/two-hosts-left', identity: 'd4b422971935310a', format: 4 },
  { id: 'two-interruptions', identity: 'bad1fb2530ce4023', format: 4 },
  { id: 'a-first-day-after-the-move', identity: 'dab5a65c093ab33c', format: 5 },
  { id: 'after-the-blackout', identity: 'ffae546502466984', format: 5 },
  { id: 'before-the-weekend', identity: 'f02a06236c37f756', format: 5 },
  { id: 'bring-a-host-back', identity: '28b7324664b6b792', format: 5 },
  { id: 'fifth/build-a-cluster', identity: '4f32688ef81df204', format: 5 },
  { id: 'empty-a-host', identity: 'ee9dab6bd0d63965', format: 5 },
  { id: 'fail-over-and-back', identity: '16fbfa8bb28f8ac8', format: 5 },
  { id: 'four-minutes-of-battery', identity: '458613364da5c8bb', format: 5 },
  { id: 'four-minutes-too-long', identity: '73dce31d86c1a520', format: 5 },
  { id: 'patch-four-servers', identity: '1b5f98dc9082f2fb', format: 5 },
  { id: 'patch-night', identity: '21fbee0fb20af488', format: 5 },
  { id: 'fifth/place-a-new-server', identity: '196760c65e2a2852', format: 5 },
  { id: 'restart-two-hosts', identity: '2557e15af31ceac6', format: 5 },
  { id: 'fifth/site-a-is-silent', identity: 'f15f40ab098a4b2a', format: 5 },
  { id: 'sql-does-not-start', identity: '5a1e94aa86dcaf50', format: 5 },
  { id: 'sql-is-unreachable', identity: 'c7138ea966d222bc', format: 5 },
  { id: 'fifth/the-acceptance-test', identity: '185828a467067a4a', format: 5 },
  { id: 'the-active-node', identity: 'c6f5037dd74e2af7', format: 5 },
  { id: 'fifth/the-electrician', identity: '714ddf4c2de3f485', format: 5 },
  { id: 'the-file-server-froze', identity: 'd6d3fbeb416c6be4', format: 5 },
  { id: 'the-file-server-is-paused', identity: '3debc74622101194', format: 5 },
  { id: 'the-other-room-is-silent', identity: 'd23c977c3f24ff8a', format: 5 },
  { id: 'the-wrong-node-first', identity: 'b4913a179af87623', format: 5 },
  { id: 'fifth/two-hosts-left', identity: 'f173af328d1c95de', format: 5 },
  { id: 'two-interruptions', identity: '9a01d67e9fd80da6', format: 5 },
];
