// Prepares a checkout for an npm script. `--dev` includes the development dependencies, and `--build` builds.

import './require-node.mjs';

const options = { dev: process.argv.includes('--dev'), build: process.argv.includes('--build') };
void import('./checkout.mjs').then(({ prepareCheckout }) => prepareCheckout(options));
