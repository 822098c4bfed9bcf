#!/usr/bin/env node
// The `rollcall` command. The second import is dynamic, because an old Node would fail to parse it before the check.

import './bin/require-node.mjs';

void import('./bin/launch.mjs');
