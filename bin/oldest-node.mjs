import { readFileSync } from 'node:fs';

const { engines } = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));

export const OLDEST_NODE = Number(engines.node.match(/\d+/)[0]);

export const isNewEnough = () => Number.parseInt(process.versions.node, 10) >= OLDEST_NODE;
