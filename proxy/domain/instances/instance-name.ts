/** Returns `PROJECT/NAME`, or only the name in the default project. */
export const qualifiedName = ({ project, name }: { project?: string; name: string }): string =>
  project === undefined || project === 'default' ? name : `${project}/${name}`;
