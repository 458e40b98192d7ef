import { isEmpty, onBothSides, type Phrases } from './phrase.ts';

export const QUORUM: Phrases = [
  [
    /# servers, one vote each, in # rooms joined by a cable/,
    (s, { n, m }) =>
      s.count('host') === n &&
      s.all('.map-joint > .map-vote-cast').length === n &&
      s.all('.map-room').length === m &&
      s.has('[data-part=link-0][data-state=fine]'),
  ],
  [
    /the cable breaks|the cable is still broken|the same break/,
    (s) => s.has('[data-part=link-0][data-state=failed]'),
  ],
  [
    /the heartbeats stop|to each room, the other one looks dead/,
    (s) => s.says('No heartbeat from Room A') && s.says('No heartbeat from Room B'),
  ],
  [
    /if both rooms wrote to one disk, its data would be ruined/,
    (s) => s.count('side') === 2 && s.all('[data-way=write]').length === 2 && s.says('One disk, two writers'),
  ],
  [
    /each room counts its votes: # of #/,
    (s, { n, m }) =>
      s.all('[data-kind=side]').filter(({ textContent }) => textContent.includes(`${n} of ${m} votes`))
        .length === 2,
  ],
  [/# of # votes(?: are left)?/, (s, { n, m }) => s.says(`${n} of ${m} votes`)],
  [/# votes again/, (s, { n }) => s.all('.map-vote-cast').length === n],
  [
    /(?:both rooms|this room) stop/,
    (s) => s.count('side', 'halted') === 2 && s.count('host', 'halted') === 4,
  ],
  [
    /the cluster stops|everything stops/,
    (s) => s.count('cluster', 'halted') === 1 && s.count('host', 'halted') > 0 && s.working === 0,
  ],
  [
    /a witness ends the wait sooner/,
    (s) =>
      s.extentOf('[data-span="With a witness"]').to < s.extentOf('[data-line=Repaired]').from &&
      s.extentOf('[data-span="Without a witness"]').to > s.extentOf('[data-line=Repaired]').from,
  ],
  [/the same design plus a witness disk/, (s) => s.panel('plus a witness').count('witness') === 1],
  [/add a witness, or wait/, (s) => s.says('Without a witness') && s.says('With a witness')],
  [/the witness disk fails/, (s) => s.count('witness', 'failed') === 1],
  [
    /one small witness disk gives Room A the casting vote/,
    (s) =>
      s.count('side', 'fine') === 1 &&
      s.hosts('[data-state=halted]').every(isEmpty) &&
      s.all('[data-kind=side]')[0].textContent.includes('3 of 5'),
  ],
  [
    /the cables are repaired, and the nodes find each other/,
    (s) =>
      onBothSides(
        s,
        (side) => side.has('[data-part=link-0][data-state=fine]') && side.count('host', 'fine') === 4,
      ),
  ],
  [
    /# servers cannot know that the other # are dead/,
    (s, { n, m }) => s.count('host', 'halted') === n && s.count('host', 'failed') === m,
  ],
];
