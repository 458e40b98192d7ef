/**
 * Released editions of bundled drills whose scoring has changed since. Each is the file `public/earlier-drills/ID.json`,
 * which never changes, and is loaded only to check a result that has its identity.
 */
export const EARLIER_DRILLS: readonly { id: string; identity: string }[] = [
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
];
