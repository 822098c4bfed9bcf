// Ends the process with one error if Node is older than `engines` allows. Any Node must be able to parse this file.

import { readFileSync } from 'node:fs';

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
const oldest = engines.node.replace('>=', '');
const { node } = process.versions;

function rank(version) {
  const [major, minor = 0] = version.split('.').map(Number);
  return major * 1000 + minor;
}

if (rank(node) < rank(oldest)) {
  process.stderr.write(
    `rollcall: Node ${node} is too old: Rollcall needs ${oldest} or later; install one from https://nodejs.org\n`,
  );
  process.exit(1);
}
