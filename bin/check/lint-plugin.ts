/** The project's own lint rules. */

import { posix, sep } from 'node:path';
import { resolveImport, subpathOf } from './subpaths.ts';

/** Paths are relative to the checkout. */
export type Boundary = {
  folder: string;
  /** The folders and files outside `folder` that it may import. */
  allowed: string[];
  /** Set if the subfolders must not import each other. */
  isolatesSubfolders: boolean;
};

// The parts of the ESLint rule API that these rules use.
type Source = { value?: unknown };
type Visitor = Record<string, (node: { source: Source | null }) => void>;
type Fixer = { replaceText(node: Source, text: string): unknown };
type RuleContext<Options = []> = {
  filename: string;
  options: Options;
  report(problem: { node: Source; message: string; fix?: (fixer: Fixer) => unknown }): void;
};

function onImports(check: (specifier: string, node: Source) => void): Visitor {
  const visit: Visitor[string] = ({ source }) => {
    if (typeof source?.value === 'string') check(source.value, source);
  };
  return {
    ImportDeclaration: visit,
    ImportExpression: visit,
    ExportAllDeclaration: visit,
    ExportNamedDeclaration: visit,
  };
}

/** Enforces the layers in oxlint.config.ts. Unlike `no-restricted-imports`, it resolves relative and subpath imports. */
function checkBoundaries(context: RuleContext<[Boundary]>): Visitor {
  const [{ folder, allowed, isolatesSubfolders }] = context.options;
  const file = context.filename.replaceAll(sep, '/');
  const root = file.slice(0, file.lastIndexOf(`/${folder}/`) + 1);
  const [subfolder = ''] = posix.relative(root + folder, posix.dirname(file)).split('/');
  const own = isolatesSubfolders ? posix.join(folder, subfolder) : folder;
  const importable = [own, ...allowed];

  return onImports((specifier, node) => {
    const target = resolveImport(file, specifier);
    if (target === undefined || importable.some((path) => `${target}/`.startsWith(`${root}${path}/`))) return;
    const message = `'${specifier}' import is restricted. This file may import only from ${importable.join(', ')}. See oxlint.config.ts.`;
    context.report({ node, message });
  });
}

/** A subpath cannot leave its package, so the few imports from web/ into other folders stay relative. */
function checkClimbs(context: RuleContext): Visitor {
  const file = context.filename.replaceAll(sep, '/');
  return onImports((specifier, node) => {
    const target = specifier.startsWith('../../') ? resolveImport(file, specifier) : undefined;
    const subpath = target && subpathOf(file, target);
    if (!subpath) return;
    context.report({
      node,
      message: `'${specifier}' climbs two or more folders. Use '${subpath}'.`,
      fix: (fixer) => fixer.replaceText(node, `'${subpath}'`),
    });
  });
}

type TemplatePart = { value: { raw: string }; tail: boolean };
type TemplateContext = { report(problem: { node: TemplatePart; message: string }): void };

/** Such as `?name=` or `&name=`. */
const PARAMETER = /[?&]\w+=/;

const checkQueries = (context: TemplateContext): { TemplateElement(node: TemplatePart): void } => ({
  TemplateElement(node) {
    const { raw } = node.value;
    if (PARAMETER.test(raw) || (!node.tail && /[?&]$/.test(raw)))
      context.report({
        node,
        message: 'Do not concatenate a query. Use a path builder, or `urlOf` from web/lib/url.ts.',
      });
  },
});

export default {
  meta: { name: 'rollcall' },
  rules: {
    boundaries: { meta: { schema: [{ type: 'object' }] }, create: checkBoundaries },
    'subpath-imports': { meta: { fixable: 'code' }, create: checkClimbs },
    'no-query-concatenation': { create: checkQueries },
  },
};
