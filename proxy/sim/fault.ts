import { z } from 'zod';
import type { Instance } from './instances/instance.ts';
import type { Instances } from './instances/instances.ts';

export class ControlError extends Error {
  override name = 'ControlError';
  readonly kind: 'unknown-member' | 'not-possible';

  constructor(kind: 'unknown-member' | 'not-possible', message: string) {
    super(message);
    this.kind = kind;
  }
}

export const Name = z.string().min(1).max(253);
export const Text = z.string().max(1000);
export const Config = z.record(Name, Text);

/** `project` defaults to `default`. */
export const InstanceRef = z.strictObject({ name: Name, project: Name.optional() });
export type InstanceRef = z.output<typeof InstanceRef>;

export function instanceNamed(instances: Instances, { name, project = 'default' }: InstanceRef): Instance {
  const instance = instances.find(project, name);
  if (!instance) throw new ControlError('not-possible', `instance ${name} not found in project ${project}`);
  return instance;
}

/**
 * Defines a simulator control method, which can be called directly or over HTTP through its `run` property.
 * `example` is the request body shown in the README. `args` validates the arguments, in the order of the
 * fields of `example`. The method resolves once the change is applied, which can be long before other members
 * detect it.
 */
export function fault<Args extends unknown[], Result>(
  summary: string,
  example: Record<string, unknown>,
  args: z.ZodType<Args>,
  act: (...args: Args) => Result | Promise<Result>,
) {
  const fields = Object.keys(example);
  const Body = z.strictObject(Object.fromEntries(fields.map((field) => [field, z.unknown().optional()])));
  return Object.assign(async (...given: Args) => act(...given), {
    summary,
    example,
    /** Rejects with ZodError for bad input. */
    run: async (input: unknown) => {
      const body = Body.parse(input);
      const given = args.safeParse(fields.map((field) => body[field]));
      if (given.success) return act(...given.data);
      const issues = given.error.issues.map((issue) => {
        const [index, ...rest] = issue.path;
        return { ...issue, path: [fields[Number(index)] ?? '', ...rest] };
      });
      throw new z.ZodError(issues);
    },
  });
}

/** Like `fault`, but passes the whole request body as one argument. */
export const faultWith = <Input, Result>(
  summary: string,
  example: Input,
  schema: z.ZodType<Input>,
  act: (input: Input) => Result | Promise<Result>,
) =>
  Object.assign(async (input: Input) => act(input), {
    summary,
    example,
    run: async (input: unknown) => act(schema.parse(input)),
  });

/** The control methods without their HTTP metadata. */
export type Methods<Control> = {
  [Name in keyof Control]: Control[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Result
    : never;
};
