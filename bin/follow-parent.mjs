// Preloaded into the launcher's child processes. The IPC channel closes when the launcher exits, even after
// SIGKILL.
process.channel?.unref();
process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'));

// fork() passes Node's arguments on. Playwright's workers would then exit, because only their channel keeps them alive.
const position = process.execArgv.indexOf(import.meta.url);
if (position > 0) process.execArgv.splice(position - 1, 2);
