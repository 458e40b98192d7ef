/** Finds the errors in a story that can be detected without playing it. */
import { counted } from '../../simulation/domain/text/listed.ts';
import { shown } from '../../simulation/domain/text/shown.ts';
import { checkCondition } from '../../simulation/scenario/checks/check-conditions.ts';
import { checkKnown } from '../../simulation/scenario/checks/check-names.ts';
import { checkAction } from '../../simulation/scenario/checks/check-actions.ts';
import type { FileIndex, ReportProblem } from '../../simulation/scenario/checks/check.ts';
import { knownNamesIn, type KnownNames } from '../../simulation/scenario/checks/created-names.ts';
import { fieldOf, type FieldPath, type ScenarioProblem } from '../../simulation/scenario/problems.ts';
import { FIGURE_NAMES, figureNamesIn, FINDING, readFigure, sceneTextsOf } from './figures.ts';
import type { StoryFile, WrittenScene } from './schema.ts';

type Context = { names: KnownNames; parts: ReadonlyMap<string, unknown>; report: ReportProblem };

const PART = 'cluster, host, guest cluster or virtual machine';

const checkFigure = (written: string, path: FieldPath, { names, parts, report }: Context): void => {
  const { name, of } = readFigure(written);
  if (!FIGURE_NAMES.includes(name))
    report(path, `There is no figure ${shown(name)}.`, `Use one of: ${FIGURE_NAMES.join(', ')}.`);
  else if (name === 'votes' && !names.of('cluster').has(of ?? ''))
    report(path, 'The figure "votes" needs a cluster.', 'Write "votes of" and the name of a cluster.');
  else if (['liveMigration', 'pingsLost', 'pingGaps'].includes(name) && !names.of('vm').has(of ?? ''))
    report(path, `The figure "${name}" needs a virtual machine.`, `Write "${name} of" and its name.`);
  else if (of !== null) checkKnown(of, parts, PART, path, report);
};

const checkActions = (
  { orders, repair, rebuild, hold, until }: WrittenScene,
  path: FieldPath,
  { names, report }: Context,
): void => {
  orders.forEach((action, i) => {
    checkAction(action, [...path, 'orders', i], names, report);
    if (action.at === 0)
      report(
        [...path, 'orders', i, 'at'],
        'An action at 0s would change the last picture of the beat before.',
        'Choose a later time, such as "1s".',
      );
  });
  if ((repair || rebuild || hold || orders.length > 0) && until.length === 0)
    report(
      [...path, 'until'],
      'A beat with actions needs a condition that ends it.',
      'Add "until", such as [{ "all": true, "unavailable": 0 }].',
    );
};

const checkInStory = (
  condition: WrittenScene['expect'][number],
  path: FieldPath,
  { names, report }: Context,
): void => {
  checkCondition(condition, path, names, report);
  const { when: _, fact, used, steps, refused, ...rest } = condition;
  if (refused !== undefined)
    report([...path, 'refused'], 'In a story, every action must be accepted.', 'Remove this condition.');
  else if ((fact ?? used ?? steps) === undefined && Object.keys(rest).length === 1)
    report(
      path,
      'The condition names no value, so it is always true.',
      'Give a subject and a value, such as { "vm": "SQL01", "available": true }.',
    );
};

const checkBoard = ({ board, table, until }: WrittenScene, path: FieldPath, { report }: Context): void => {
  if ((board ?? table) && until.length > 0)
    report(
      [...path, board ? 'board' : 'table'],
      'A board is a still picture.',
      'Give it a beat without "until".',
    );
  if (board && table) report([...path, 'table'], 'A beat shows one board.', 'Remove "board" or "table".');
  const columns = table?.columns?.length ?? 0;
  table?.rows.forEach(({ values }, i) => {
    if (values.length !== columns)
      report(
        [...path, 'table', 'rows', i, 'values'],
        `The row has ${counted(values.length, 'value')}, but the table has ${counted(columns, 'column')}.`,
        'Give one value for each of the "columns".',
      );
  });
};

const checkScene = (
  scene: WrittenScene & { say?: string; answer?: string },
  path: FieldPath,
  context: Context,
): void => {
  const { parts, report } = context;
  checkActions(scene, path, context);
  for (const field of ['until', 'expect'] as const)
    scene[field].forEach((condition, i) => checkInStory(condition, [...path, field, i], context));
  for (const [field, text] of sceneTextsOf(scene))
    for (const figure of figureNamesIn(text))
      if (figure !== FINDING || !scene.board || field[0] !== 'screen')
        checkFigure(figure, [...path, ...field], context);
  checkBoard(scene, path, context);
  scene.figures.forEach(({ value, fixed }, i) => {
    if (!fixed) checkFigure(value, [...path, 'figures', i, 'value'], context);
  });
  if (scene.camera?.connect)
    checkKnown(
      scene.camera.connect,
      context.names.of('vm'),
      'virtual machine',
      [...path, 'camera', 'connect'],
      report,
    );
  scene.camera?.sides.forEach(({ of }, i) => {
    for (const name of of) checkKnown(name, parts, PART, [...path, 'camera', 'sides', i, 'of'], report);
  });
};

const checkRooms = (rooms: NonNullable<StoryFile['rooms']>, { names, report }: Context): void =>
  rooms.forEach(({ hosts }, i) => {
    for (const host of hosts) {
      const other = rooms.slice(0, i).find((room) => room.hosts.includes(host));
      if (other)
        report(
          ['rooms', i, 'hosts'],
          `${shown(host)} is already in ${shown(other.label)}.`,
          'Remove the host from one room.',
        );
      else checkKnown(host, names.of('host'), 'host', ['rooms', i, 'hosts'], report);
    }
  });

/** The file that each beat plays. */
export const datacentersOfBeats = ({ beats, datacenter }: StoryFile): string[] =>
  beats.map((_, i) => beats.slice(0, i + 1).findLast((beat) => beat.datacenter)?.datacenter ?? datacenter);

const checkOutages = (
  { board, outages }: WrittenScene,
  path: FieldPath,
  earlier: readonly string[],
  report: ReportProblem,
): void => {
  if ((board === 'closing') !== (outages !== undefined))
    report(
      [...path, 'outages'],
      'The board "closing" and "outages" belong together.',
      'Give both, or neither.',
    );
  outages?.forEach(({ beat }, i) => {
    if (!earlier.includes(beat))
      report(
        [...path, 'outages', i, 'beat'],
        `No earlier beat has the title ${shown(beat)}.`,
        'Write the title of the beat in which the outage ends.',
      );
  });
};

/** Checks the beats that play the datacenter `file`, whose names are in `index`. */
export const checkStory = (
  story: StoryFile,
  index: FileIndex,
  file = story.datacenter,
): ScenarioProblem[] => {
  const { beats, money, rooms = [] } = story;
  const problems: ScenarioProblem[] = [];
  const report: ReportProblem = (path, reason, next) => problems.push({ field: fieldOf(path), reason, next });
  const files = datacentersOfBeats(story);
  const all = beats.flatMap((beat, i) =>
    [beat, ...beat.whatIfs].map((scene, sceneIndex) => ({
      scene,
      i,
      path: sceneIndex === 0 ? ['beats', i] : ['beats', i, 'whatIfs', sceneIndex - 1],
      earlier: beats.slice(0, sceneIndex === 0 ? i : i + 1).map(({ title }) => title),
    })),
  );
  const own = all.filter(({ i }) => files[i] === file);
  const names = knownNamesIn(
    index,
    own.flatMap(({ scene }) => scene.orders),
  );
  const parts = new Map(['cluster', 'host', 'guestCluster', 'vm'].flatMap((kind) => [...names.of(kind)]));
  const context = { names, parts, report };
  if (file === story.datacenter) {
    for (const vm of Object.keys(money?.perHour ?? {}))
      checkKnown(vm, names.of('vm'), 'virtual machine', ['money', 'perHour'], report);
    checkRooms(rooms, context);
  }
  for (const { scene, path, earlier } of own) {
    checkScene(scene, path, context);
    checkOutages(scene, path, earlier, report);
  }
  for (const { scene, path } of all)
    scene.outages?.forEach(({ beat, of }, i) => {
      if (of && files[beats.findIndex(({ title }) => title === beat)] === file)
        checkKnown(of, parts, PART, [...path, 'outages', i, 'of'], report);
    });
  return problems;
};
