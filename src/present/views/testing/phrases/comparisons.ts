import { onBothSides, type Phrases } from './phrase.ts';
import { WORKING, type Seen } from '../seen.ts';

export const MONEY_AND_TIME: Phrases = [
  [
    /the cluster cut the cost from (\S+) to (\S+)\./,
    (s, { words }) => s.says(`Without a cluster ${words[0]}`) && s.says(`With the cluster ${words[1]}`),
  ],
  [/users waited (\d+ s)/, (s, { words }) => s.says(words[0]) && s.back > 0 && s.waiting === 0],
  [
    /(\d[\d mins]*s) without a partner, (\d+ s) with one/,
    (s, { words }) =>
      s.says(`${words[0]} Without a partner`) &&
      s.says(`${words[1]} With a partner`) &&
      s.machines('with a partner').length === 2,
  ],
  [/for # machines, or .* for #/, (s, { n, m }) => s.panel('left').back === n && s.panel('right').back === m],
  [
    /most of the time goes into starting Windows and its apps/,
    (s) => /boot.*app/i.test(s.all('.ui-phases')[0]?.textContent),
  ],
];

/** The gigabytes in use on the one host that runs, which include those of the host itself. */
const memoryOn = (side: Seen): number => Number.parseFloat(side.all('.map-ok .map-notes')[0].textContent);

export const SIDES: Phrases = [
  [
    /the same database server runs on/,
    (s) => onBothSides(s, (side) => side.machines('SQL Server', WORKING).length === 1),
  ],
  [
    /the same # virtual machines run on a cluster/,
    (s, { n }) => onBothSides(s, (side) => side.working === n) && s.panel('cluster').count('host') > 1,
  ],
  [
    /# virtual machines, with a desktop and without one/,
    (s, { n }) => s.panel('Full').working === n && s.panel('Core').working === n,
  ],
  [
    /both move\. users wait with 2008 but keep working with R2/,
    (s) =>
      s.panel('left').users('waiting') &&
      s.panel('left').goes('quick') &&
      s.panel('R2').users('working') &&
      s.panel('R2').goes('live'),
  ],
  [
    /the (left|right) side is done/,
    (s, { words }) => s.panel(words[0]).goes('quick done') && s.panel(words[0]).users('working'),
  ],
  [
    /the right side is still copying, and still available/,
    (s) => s.panel('right').goes('live across') && s.panel('right').users('working'),
  ],
  [
    /both sides lose a server|when the power fails/,
    (s) => onBothSides(s, (side) => side.count('host', 'failed') === 1),
  ],
  [/both have to boot/, (s) => onBothSides(s, (side) => side.machines('Booting').length > 0)],
  [
    /(?:a server fails\. left: )?# machines are down(?: on the left,|\. right:) #(?: on the right)?/,
    (s, { n, m }) =>
      s.panel('left').waiting === n &&
      s.panel('right').waiting === m &&
      s.panel('left').count('vm', 'failed') === n &&
      onBothSides(s, (side) => side.users('waiting')),
  ],
  [/on the left, all # must move/, (s, { n }) => s.panel('left').count('vm', 'moving') === n],
  [/on the left, # machines are still unavailable/, (s, { n }) => s.panel('left').waiting === n],
  [
    /on the cluster, # machines restart on another server/,
    (s, { n }) => s.panel('cluster').count('vm', 'moving') === n && s.goes('restart'),
  ],
  [/the cluster runs all # again/, (s, { n }) => s.panel('cluster').working === n],
  [/the single server needs a repair/, (s) => s.panel('one server').count('host', 'failed') === 1],
  [/its # machines are back/, (s, { n }) => s.panel('one server').back === n],
  [
    /(Core|full)(?: installations)? (?:is|are) back/,
    (s, { words }) => s.panel(words[0]).back === s.panel(words[0]).count('vm'),
  ],
  [/^Server (?=…)/, (s) => s.panel('Server Core').count('vm') > 0],
  [
    /Full was unavailable for .*, Core for/,
    (s) => onBothSides(s, (side) => side.back === 1 && side.goes('quick done')),
  ],
  [/the full installations are still starting/, (s) => s.panel('Full').count('vm', 'moving') > 0],
  [/with half the memory/, (s) => memoryOn(s.panel('Core')) < 0.6 * memoryOn(s.panel('Full'))],
  [
    /a web server moves on each side/,
    (s) => onBothSides(s, (side) => side.machines('Web server', '[data-state=moving]').length === 1),
  ],
];
