/** The grammar of statements, which completes the parser. */
import { EOF, type IOrAlt, type IToken } from 'chevrotain';
import { bindingOf } from './attributes.ts';
import { checkChain, variableOf } from './build-expressions.ts';
import {
  declaredOf,
  exceptionsOf,
  functionOf,
  parameterOf,
  plainStatements,
  switchStatementOf,
  type DeclaredParameters,
  type BodyPart,
} from './build-statements.ts';
import type { GrammarRule } from './expression-grammar.ts';
import { PipelineGrammar } from './pipeline-grammar.ts';
import { tokenSpanOf, SyntaxProblem } from './scanner.ts';
import { T } from './tokens.ts';
import type { FunctionParameter, CatchClause, Statement, Switch } from './tree.ts';

const PLAIN_LOOP = { kind: 'loop', first: null, next: null, testsAfter: false, isUntil: false } as const;

export class Grammar extends PipelineGrammar {
  /** Only a test validates the grammar, because that takes time. */
  constructor({ validates = false } = {}) {
    super(T, { maxLookahead: 1, skipValidations: !validates });
    this.performSelfAnalysis();
  }

  parts: GrammarRule<BodyPart[]> = this.RULE('parts', () => {
    const parts: BodyPart[] = [];
    this.MANY(() => {
      this.OR([
        { ALT: () => this.CONSUME(T.Separator) },
        { ALT: () => parts.push(this.SUBRULE(this.compound)) },
        { ALT: () => parts.push(this.SUBRULE(this.section)) },
        {
          ALT: () => {
            parts.push(this.SUBRULE(this.simple));
            this.expectEnd();
          },
        },
      ]);
    });
    return parts;
  });

  statement: GrammarRule<Statement> = this.RULE('statement', () =>
    this.OR([{ ALT: () => this.SUBRULE(this.compound) }, { ALT: () => this.SUBRULE(this.simple) }]),
  );

  simple: GrammarRule<Statement> = this.RULE('simple', () => {
    const first = this.LA(1);
    return this.OR<IOrAlt<Statement>[]>([
      { ALT: () => this.SUBRULE(this.pipeline) },
      {
        ALT: () => ({
          kind: 'jump',
          keyword: this.CONSUME(T.LoopJump).payload,
          value: null,
          ...this.from(first),
        }),
      },
      {
        ALT: () => {
          const keyword = this.CONSUME(T.Jump).payload;
          const value = this.OPTION(() => this.SUBRULE2(this.pipeline)) ?? null;
          return { kind: 'jump', keyword, value, ...this.from(first) };
        },
      },
    ]);
  });

  compound: GrammarRule<Statement> = this.RULE('compound', () =>
    this.OR([
      { ALT: () => this.SUBRULE(this.ifStatement) },
      { ALT: () => this.SUBRULE(this.foreachLoop) },
      { ALT: () => this.SUBRULE(this.forLoop) },
      { ALT: () => this.SUBRULE(this.whileLoop) },
      { ALT: () => this.SUBRULE(this.doLoop) },
      { ALT: () => this.SUBRULE(this.switchStatement) },
      { ALT: () => this.SUBRULE(this.tryStatement) },
      { ALT: () => this.SUBRULE(this.functionStatement) },
    ]),
  );

  block: GrammarRule<Statement[]> = this.RULE('block', () => {
    this.CONSUME(T.BraceOpen);
    const parts = this.SUBRULE(this.parts);
    this.CONSUME(T.BraceClose);
    return this.ACTION(() => plainStatements(parts));
  });

  ifStatement: GrammarRule<Statement> = this.RULE('ifStatement', (): Statement => {
    const first = this.CONSUME(T.If);
    const branches = [{ condition: this.SUBRULE(this.group), body: this.SUBRULE(this.block) }];
    this.MANY(() => {
      this.CONSUME(T.ElseIf);
      branches.push({ condition: this.SUBRULE2(this.group), body: this.SUBRULE2(this.block) });
    });
    const otherwise = this.OPTION(() => {
      this.CONSUME(T.Else);
      return this.SUBRULE3(this.block);
    });
    return { kind: 'if', branches, otherwise: otherwise ?? [], ...this.from(first) };
  });

  foreachLoop: GrammarRule<Statement> = this.RULE('foreachLoop', (): Statement => {
    const first = this.CONSUME(T.ForEach);
    this.CONSUME(T.GroupOpen);
    const name = this.CONSUME(T.Variable);
    this.CONSUME(T.In);
    const items = this.SUBRULE(this.pipeline);
    this.CONSUME(T.GroupClose);
    const body = this.SUBRULE(this.block);
    return {
      kind: 'foreach',
      variable: this.ACTION(() => variableOf(name)),
      items,
      body,
      ...this.from(first),
    };
  });

  forLoop: GrammarRule<Statement> = this.RULE('forLoop', (): Statement => {
    const keyword = this.CONSUME(T.For);
    this.CONSUME(T.GroupOpen);
    const first = this.OPTION(() => this.SUBRULE(this.pipeline)) ?? null;
    this.CONSUME(T.Separator);
    const condition = this.OPTION2(() => this.SUBRULE2(this.pipeline)) ?? null;
    this.CONSUME2(T.Separator);
    const next = this.OPTION3(() => this.SUBRULE3(this.pipeline)) ?? null;
    this.CONSUME(T.GroupClose);
    return { ...PLAIN_LOOP, first, condition, next, body: this.SUBRULE(this.block), ...this.from(keyword) };
  });

  whileLoop: GrammarRule<Statement> = this.RULE('whileLoop', (): Statement => {
    const first = this.CONSUME(T.While);
    return {
      ...PLAIN_LOOP,
      condition: this.SUBRULE(this.group),
      body: this.SUBRULE(this.block),
      ...this.from(first),
    };
  });

  doLoop: GrammarRule<Statement> = this.RULE('doLoop', (): Statement => {
    const first = this.CONSUME(T.Do);
    const body = this.SUBRULE(this.block);
    const test = this.OR([{ ALT: () => this.CONSUME(T.While) }, { ALT: () => this.CONSUME(T.Until) }]);
    const condition = this.SUBRULE(this.group);
    const isUntil = test.tokenType === T.Until;
    return { ...PLAIN_LOOP, condition, body, testsAfter: true, isUntil, ...this.from(first) };
  });

  switchStatement: GrammarRule<Statement> = this.RULE('switchStatement', () => {
    const first = this.CONSUME(T.Switch);
    const options: IToken[] = [];
    const cases: Switch['cases'] = [];
    this.MANY(() => options.push(this.CONSUME(T.Parameter)));
    const subject = this.SUBRULE(this.group);
    this.CONSUME(T.BraceOpen);
    this.MANY2(() => this.CONSUME(T.Separator));
    this.MANY3(() => {
      const test = this.SUBRULE(this.accessed);
      this.MANY4({ GATE: () => this.LA(1).image === '\n', DEF: () => this.CONSUME2(T.Separator) });
      cases.push({ test, body: this.SUBRULE(this.block) });
      this.MANY5(() => this.CONSUME3(T.Separator));
    });
    this.CONSUME(T.BraceClose);
    return this.ACTION(() => switchStatementOf(options, subject, cases, this.from(first)));
  });

  tryStatement: GrammarRule<Statement> = this.RULE('tryStatement', (): Statement => {
    const first = this.CONSUME(T.Try);
    const body = this.SUBRULE(this.block);
    const handlers: CatchClause[] = [];
    this.MANY(() => {
      const keyword = this.CONSUME(T.Catch);
      const types: IToken[] = [];
      this.MANY_SEP({ SEP: T.Comma, DEF: () => types.push(this.CONSUME(T.TypeName)) });
      const exceptions = this.ACTION(() => exceptionsOf(keyword, types, handlers, this.lacking));
      handlers.push({ exceptions, body: this.SUBRULE2(this.block) });
    });
    const cleanup = this.OPTION3(() => {
      this.CONSUME(T.Finally);
      return this.SUBRULE3(this.block);
    });
    this.ACTION(() => {
      if (handlers.length > 0 || cleanup) return;
      const isAtEnd = this.LA(1).tokenType === EOF;
      throw new SyntaxProblem(
        'The Try statement is missing its Catch or Finally block.',
        this.from(first),
        isAtEnd,
      );
    });
    return { kind: 'try', body, handlers, cleanup: cleanup ?? [], ...this.from(first) };
  });

  functionStatement: GrammarRule<Statement> = this.RULE('functionStatement', (): Statement => {
    const first = this.CONSUME(T.Function);
    const name = this.CONSUME(T.Word).payload;
    const declared = this.OPTION(() => this.SUBRULE(this.parameters));
    const body = this.SUBRULE(this.body);
    return {
      kind: 'function',
      name,
      body: this.ACTION(() => functionOf(first, declared, body)),
      ...this.from(first),
    };
  });

  section: GrammarRule<BodyPart> = this.RULE('section', () => {
    const first = this.LA(1);
    return this.OR<IOrAlt<BodyPart>[]>([
      {
        ALT: () => {
          const name = this.CONSUME(T.Phase).payload;
          return { kind: 'phase', name, body: this.SUBRULE(this.block), ...this.from(first) };
        },
      },
      {
        ALT: () => {
          const marks: IToken[] = [];
          this.MANY(() => marks.push(this.CONSUME(T.Attribute)));
          this.CONSUME(T.Param);
          const { parameters, isAdvanced } = this.SUBRULE(this.parameters);
          return this.ACTION(() => {
            const { binding, isAdvanced: isBound } = bindingOf(marks, this.lacking);
            return {
              kind: 'param',
              parameters,
              binding,
              isAdvanced: isAdvanced || isBound,
              ...this.from(first),
            };
          });
        },
      },
    ]);
  });

  parameters: GrammarRule<DeclaredParameters> = this.RULE('parameters', () => {
    const parameters: FunctionParameter[] = [];
    const allMarks: IToken[] = [];
    this.CONSUME(T.GroupOpen);
    this.MANY_SEP({
      SEP: T.Comma,
      DEF: () => {
        const marks: IToken[] = [];
        this.MANY(() => {
          marks.push(
            this.OR([{ ALT: () => this.CONSUME(T.Cast) }, { ALT: () => this.CONSUME(T.Attribute) }]),
          );
        });
        const name = this.CONSUME(T.Variable);
        const initial = this.OPTION(() => {
          this.SUBRULE(this.equals);
          return this.SUBRULE(this.expression, { ARGS: [true] });
        });
        allMarks.push(...marks);
        this.ACTION(() =>
          checkChain(
            parameters.push(parameterOf(marks, variableOf(name), initial, this.lacking)),
            tokenSpanOf(name),
          ),
        );
      },
    });
    this.CONSUME(T.GroupClose);
    return this.ACTION(() => declaredOf(parameters, allMarks));
  });
}
