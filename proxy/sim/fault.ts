import { z } from 'zod';

/** A demand that the simulation can't meet: the message says why. */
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

/** One thing that can be done to the cluster: a method for programs, which HTTP calls by `run`. `example`: the body of that as
 *  README shows it. `args`: what it takes, in the order of the example's fields. It resolves when the change is made, which
 *  for the members' view of it can be long before they notice. */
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

/** One that takes the whole body as it is. */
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

/** The same methods without what HTTP needs of them. */
export type Methods<Control> = {
  [Name in keyof Control]: Control[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Result
    : never;
};
