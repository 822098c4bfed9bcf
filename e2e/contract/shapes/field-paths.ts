import {
  $ZodArray,
  $ZodNullable,
  $ZodObject,
  $ZodOptional,
  $ZodRecord,
  $ZodTuple,
  $ZodUnion,
  type $ZodType,
} from 'zod/v4/core';

/**
 * Lists a schema's leaf fields in order, such as `cpu.sockets[].cores[].core`. `*` stands for any map key. A
 * union contributes each of its fields once.
 */
export function fieldPathsOf(shape: $ZodType): string[] {
  return pathsBelow(shape, '');
}

function pathsBelow(shape: $ZodType, path: string): string[] {
  if (shape instanceof $ZodOptional || shape instanceof $ZodNullable) {
    return pathsBelow(shape._zod.def.innerType, path);
  }
  if (shape instanceof $ZodObject) {
    const prefix = path === '' ? '' : `${path}.`;
    return Object.entries(shape._zod.def.shape).flatMap(([name, field]) =>
      pathsBelow(field, `${prefix}${name}`),
    );
  }
  if (shape instanceof $ZodArray) return pathsBelow(shape._zod.def.element, `${path}[]`);
  if (shape instanceof $ZodRecord) return pathsBelow(shape._zod.def.valueType, `${path}.*`);
  if (shape instanceof $ZodTuple) return [`${path}[]`];
  if (shape instanceof $ZodUnion) {
    return [...new Set(shape._zod.def.options.flatMap((option) => pathsBelow(option, path)))];
  }
  return [path];
}
