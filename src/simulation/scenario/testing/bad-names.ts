import type { BadFile } from './bad-file.ts';

const RULE =
  'A name is needed: 1 to 63 letters, digits, spaces or any of . _ - ( ) &, beginning with a letter or digit.';
const VISIBLE = 'A name without invisible characters is needed.';

const vmNamed = (given: string, name: string, says: string): BadFile => ({
  given,
  changes: [['vms[0].name', name]],
  field: 'vms[0].name',
  says,
});

const INVISIBLE: BadFile[] = [
  vmNamed('a name of one space', ' ', `The value is " ". ${RULE}`),
  vmNamed('a name of a space that does not break', '\u00A0', `The value is "\u00A0". ${RULE}`),
  vmNamed('a name with a space of no width', 'SQL\u200B01', `The value is "SQL\\u200b01". ${VISIBLE}`),
  vmNamed('a name with a letter that nobody sees', 'SQL01\u3164', `The value is "SQL01\\u3164". ${VISIBLE}`),
  vmNamed('a name with a mark that nobody sees', 'SQL01\uFE0F', `The value is "SQL01\\ufe0f". ${VISIBLE}`),
  vmNamed('a name that turns what follows around', 'SQL\u202E10', `The value is "SQL\\u202e10". ${VISIBLE}`),
  vmNamed(
    'a name of a picture',
    '\u{1F469}\u200D\u{1F52C}',
    `The value is "\u{1F469}\\u200d\u{1F52C}". ${RULE}`,
  ),
  vmNamed('a name with a zero character', 'SQL\u000001', `The value is "SQL\\u000001". ${VISIBLE}`),
  vmNamed('a name with half a character', 'SQL\uD83D', `The value is "SQL\\ud83d". ${VISIBLE}`),
  vmNamed(
    'a name with a character that was replaced',
    'M\uFFFDnchen',
    `The value is "M\uFFFDnchen". ${RULE}`,
  ),
  {
    given: 'a checkpoint without a name',
    changes: [['orders[0]', { at: '1s', do: 'createCheckpoint', vm: 'SQL01', checkpoint: '  ' }]],
    field: 'orders[0].checkpoint',
    says: 'The value is "  ". A name of 1 to 100 characters is needed.',
  },
  {
    given: 'a checkpoint with an invisible name',
    changes: [['orders[0]', { at: '1s', do: 'createCheckpoint', vm: 'SQL01', checkpoint: '\u2060' }]],
    field: 'orders[0].checkpoint',
    says: `The value is "\\u2060". ${VISIBLE}`,
  },
  {
    given: 'a description with a zero character',
    changes: [['description', 'Small\0']],
    field: 'description',
    says: 'The value is "Small\\u0000". Text without damaged characters is needed.',
  },
];

const toWindows = (what: string, name: string) =>
  `Another ${what} already has the name ${name}, and Windows treats both as the same name. Choose a different name.`;

const SAME: BadFile[] = [
  {
    given: 'two virtual machines whose names differ in capitals',
    changes: [['vms[1].name', 'sql01']],
    field: 'vms[1].name',
    says: toWindows('virtual machine', 'SQL01'),
  },
  {
    given: 'two hosts whose names differ in capitals',
    changes: [['hosts[1].name', 'Node1']],
    field: 'hosts[1].name',
    says: toWindows('host', 'NODE1'),
  },
  {
    given: 'two networks whose names differ in accented capitals',
    changes: [
      ['networks[0].name', 'B\u00DCRO'],
      ['networks[1].name', 'b\u00FCro'],
    ],
    field: 'networks[1].name',
    says: toWindows('network', 'B\u00DCRO'),
  },
  {
    given: 'two virtual machines whose names differ in a space at the end',
    changes: [['vms[1].name', 'SQL01 ']],
    field: 'vms[1].name',
    says: 'Another virtual machine already has the name SQL01. Choose a different name.',
  },
  {
    given: 'a host that is written in other capitals where it is used',
    changes: [['vms[0].on', 'node1']],
    field: 'vms[0].on',
    says: 'There is no host with the name node1. Write NODE1, exactly as it is defined.',
  },
];

export const BAD_NAMES = [...INVISIBLE, ...SAME];
