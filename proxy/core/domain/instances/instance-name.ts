/** Returns `PROJECT/NAME`, or only the name in the default project. */
export const qualifiedName = ({ project, name }: { project?: string; name: string }): string =>
  project === undefined || project === 'default' ? name : `${project}/${name}`;

export function parseQualifiedName(qualified: string): { project: string; name: string } {
  const slash = qualified.lastIndexOf('/');
  return { project: slash < 0 ? 'default' : qualified.slice(0, slash), name: qualified.slice(slash + 1) };
}
