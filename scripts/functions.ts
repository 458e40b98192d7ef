/** Lists the named functions of the project with what they return, as the compiler infers it where it is not written. */
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { API, SignatureKind, type Checker } from 'typescript/sync';
import { parseSync, Visitor, type ESTree } from 'vite';

export type NamedFunction = { file: string; name: string; isExported: boolean; returns: string };

type Declaration = { name: string; at: number; isExported: boolean; written: string | undefined };

const declarationsIn = (file: string, code: string): Declaration[] => {
  const { program } = parseSync(file, code);
  const exported = new Set(
    program.body.flatMap((node): ESTree.Node[] => {
      const declaration = node.type === 'ExportNamedDeclaration' ? node.declaration : null;
      if (declaration?.type === 'VariableDeclaration') return declaration.declarations;
      return declaration ? [declaration] : [];
    }),
  );
  const found: Declaration[] = [];
  const add = (node: ESTree.Node, { name, start }: ESTree.BindingIdentifier, type?: ESTree.Node | null) =>
    found.push({
      name,
      at: start,
      isExported: exported.has(node),
      written: type ? code.slice(type.start + 1, type.end).trim() : undefined,
    });
  new Visitor({
    FunctionDeclaration: (node) => {
      if (node.id) add(node, node.id, node.returnType);
    },
    VariableDeclarator(node) {
      const { id, init } = node;
      const isFunction = init?.type === 'ArrowFunctionExpression' || init?.type === 'FunctionExpression';
      if (id.type === 'Identifier' && isFunction) add(node, id, init.returnType);
    },
  }).visit(program);
  return found;
};

const inferredAt = (checker: Checker, file: string, at: number): string => {
  const signature = checker
    .getSignaturesOfType(checker.getTypeAtPosition(file, at)!, SignatureKind.Call)
    .at(0);
  return signature ? checker.typeToString(checker.getReturnTypeOfSignature(signature)!) : 'unknown';
};

export const functionsIn = (root: string): NamedFunction[] => {
  const api = new API({ cwd: root });
  try {
    const [{ program, checker }] = api
      .createSnapshot({ openProjects: [join(root, 'tsconfig.json')] })
      .getProjects();
    return program
      .getSourceFileNames()
      .filter((path) => /\.tsx?$/.test(path) && !path.includes('/node_modules/'))
      .flatMap((path) =>
        declarationsIn(path, readFileSync(path, 'utf8')).map(({ name, at, isExported, written }) => ({
          file: relative(root, path).replaceAll(sep, '/'),
          name,
          isExported,
          returns: written?.replaceAll(/\s+/g, ' ') ?? inferredAt(checker, path, at),
        })),
      );
  } finally {
    api.close();
  }
};
