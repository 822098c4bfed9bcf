/** The project's own lint rules. */

import { posix, sep } from 'node:path';

/** Paths are relative to the checkout. */
export type Boundary = {
  folder: string;
  /** The folders and files outside `folder` that it may import. */
  allowed: string[];
  /** Set if the subfolders must not import each other. */
  isolatesSubfolders: boolean;
};

// The parts of the ESLint rule API that this rule uses.
type Source = { value?: unknown };
type Visitor = Record<string, (node: { source: Source | null }) => void>;
type RuleContext = {
  filename: string;
  options: [Boundary];
  report(problem: { node: Source; message: string }): void;
};

/** Enforces the layers in oxlint.config.ts. Unlike `no-restricted-imports`, it resolves relative paths. */
function checkBoundaries(context: RuleContext): Visitor {
  const [{ folder, allowed, isolatesSubfolders }] = context.options;
  const file = context.filename.replaceAll(sep, '/');
  const directory = posix.dirname(file.slice(file.lastIndexOf(`/${folder}/`) + 1));
  const [subfolder = ''] = posix.relative(folder, directory).split('/');
  const own = isolatesSubfolders ? posix.join(folder, subfolder) : folder;
  const importable = [own, ...allowed];

  const check: Visitor[string] = ({ source }) => {
    if (typeof source?.value !== 'string' || !source.value.startsWith('.')) return;
    const target = posix.join(directory, source.value);
    if (importable.some((path) => target === path || target.startsWith(`${path}/`))) return;
    const message = `'${source.value}' import is restricted. This file may import only from ${importable.join(', ')}. See oxlint.config.ts.`;
    context.report({ node: source, message });
  };
  return {
    ImportDeclaration: check,
    ImportExpression: check,
    ExportAllDeclaration: check,
    ExportNamedDeclaration: check,
  };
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
    'no-query-concatenation': { create: checkQueries },
  },
};
