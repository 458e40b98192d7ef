import { onBothSides, type Phrases } from './phrase.ts';
import { WORKING } from '../seen.ts';

export const VMWARE: Phrases = [
  [
    /the same two machines run on Hyper-V and VMware ESX/,
    (s) => s.panel('Hyper-V').working === 2 && s.panel('VMware ESX').working === 2,
  ],
  [
    /both databases move, by quick migration and by VMotion/,
    (s) => s.panel('Hyper-V').goes('quick down') && s.panel('ESX').goes('live across'),
  ],
  [
    /a planned move stops users (.*) on Hyper-V, (.*) on ESX/,
    (s, { words }) =>
      words.every((time) => s.says(time)) &&
      onBothSides(s, (side) => side.says('2008')) &&
      s.goes('quick done') &&
      s.goes('live done'),
  ],
  [/a server loses power on each side/, (s) => onBothSides(s, (side) => side.count('host', 'failed') === 1)],
  [
    /in 2025, the planned move on Hyper-V stops users for (.*)\./,
    (s, { words }) =>
      s
        .all('tr')
        .some(({ textContent }) => /2025/.test(textContent) && textContent.trim().endsWith(words[0])),
  ],
  [/like for like: Hyper-V (\S+), VMware (\S+)\./, (s, { words }) => words.every((amount) => s.says(amount))],
  [/after a power loss, both rebooted/, (s) => onBothSides(s, (side) => side.goes('restart done'))],
  [
    /the web server on ESX is shut down and converted/,
    (s) =>
      s.machines('ESX-WEB', WORKING).length === 0 &&
      s.goes('convert across') &&
      s.count('host', 'fine') === 4,
  ],
  [
    /one machine was converted/,
    (s) =>
      s.hostsThatSay('HVNODE').some((host) => host.machines('ESX-WEB', WORKING).length === 1) &&
      s.goes('convert done'),
  ],
];
