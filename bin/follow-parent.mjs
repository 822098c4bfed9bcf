// Preloaded into the launcher's child processes. The IPC channel closes when the launcher exits, even after
// SIGKILL.
process.channel?.unref();
process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'));
