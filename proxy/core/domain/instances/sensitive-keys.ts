/** The keys that Incus 7.8 drops for a client without `can_view_sensitive` (cmd/incusd/instance_sensitive.go). */
export const isSensitiveKey = (key: string): boolean =>
  /^(?:cloud-init|environment|systemd\.credential|systemd\.credential-binary|user)\./.test(key);
