/**
 * Supports running an input anyway: each unsupported statement is replaced by its refusal, which ends the input when it
 * is reached.
 */
import { countBefore } from '../../../lib/binary-search.ts';
import { Hoisted, type NotSimulated, type Span } from '../errors.ts';
import type { Body, Statement } from '../syntax/tree.ts';
import { allNodes, type AnyNode } from './walk.ts';

const phasesOf = ({ begin, process, end }: Body): Statement[][] => [begin, process ?? [], end];

/** Returns a node's statement lists. A condition or a value belongs to the enclosing statement. */
function listsOf(node: AnyNode): Statement[][] {
  if (node.kind === 'block' || node.kind === 'function') return phasesOf(node.body);
  if (node.kind === 'if') return [...node.branches.map((it) => it.body), node.otherwise];
  if (node.kind === 'switch') return [...node.cases.map((it) => it.body), node.otherwise ?? []];
  if (node.kind === 'try') return [node.body, ...node.handlers.map((it) => it.body), node.cleanup];
  return node.kind === 'statements' || node.kind === 'foreach' || node.kind === 'loop' ? [node.body] : [];
}

type StatementPosition = { list: Statement[]; index: number };

/**
 * Returns the index of the statement that contains a span, or -1. Uses binary search, because a script can have
 * thousands of statements, each with a refusal.
 */
function indexIn(list: readonly Statement[], { start, end }: Span): number {
  const index = countBefore(list, (it) => it.start <= start) - 1;
  return index >= 0 && list[index].end >= end ? index : -1;
}

/** Returns a function that finds the innermost statement around a span. */
function positionFinder(script: Body): (span: Span) => StatementPosition | undefined {
  const inner = new Map<Statement, Statement[][]>();
  const listsIn = (statement: Statement) =>
    inner.get(statement) ??
    inner
      .set(
        statement,
        allNodes({ ...script, parameters: [], begin: [], process: null, end: [statement] }).flatMap(listsOf),
      )
      .get(statement)!;
  const among = (lists: Statement[][], span: Span): StatementPosition | undefined => {
    for (const list of lists) {
      const index = indexIn(list, span);
      if (index >= 0) return among(listsIn(list[index]), span) ?? { list, index };
    }
    return undefined;
  };
  return (span) => among(phasesOf(script), span);
}

/**
 * Rewrites the script so that it stops at each problem; the problems must be in source order. Returns false if running
 * it is pointless, because a problem concerns the whole input or its first statement.
 */
export function defer(script: Body, problems: readonly NotSimulated[], source: string): boolean {
  const inStatement = positionFinder(script);
  // An operator that the parser skips, such as `>`, belongs to the statement before it.
  const positionOf = ({ start, end }: Span) => {
    if (!/^([1-6*]?>|&&|\|\|)/.test(source.slice(start, end))) return inStatement({ start, end });
    const last = source.slice(0, start).trimEnd().length;
    return inStatement({ start: last - 1, end: last });
  };
  const positions = problems.map((it) =>
    it.span && !(it instanceof Hoisted) ? positionOf(it.span) : undefined,
  );
  if (positions.includes(undefined)) return false;
  for (const [at, problem] of problems.entries()) {
    const { list, index } = positions[at]!;
    const statement = list[index];
    problem.source = source;
    // The parameters of a function matter only when it is called.
    if (statement.kind === 'function' && problem.span!.start > statement.start)
      statement.body.refusal ??= problem;
    else if (statement.kind !== 'refused')
      list[index] = { kind: 'refused', problem, start: statement.start, end: statement.end };
  }
  return phasesOf(script).flat()[0].kind !== 'refused';
}
