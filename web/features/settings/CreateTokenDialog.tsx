import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { DAY_MS } from '~domain/time.ts';
import { MAX_DISPLAY_NAME } from '~wire/display.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import type { CreateTokenResponse } from '~wire/token.ts';
import { useWidestScope } from '#web/core/components/access/useWidestScope.ts';
import { Field, Input, Select } from '#web/ui/Field.tsx';
import { FormDialog } from '#web/ui/FormDialog.tsx';
import { createToken } from './api/tokens.ts';

type CreateTokenDialogProps = {
  clusters: readonly ClusterSettings[];
  onCreated(created: CreateTokenResponse): void;
  onClose(): void;
};

export function CreateTokenDialog({ clusters, onCreated, onClose }: CreateTokenDialogProps) {
  // The callback is set here, so that the secret is shown even if the dialog closes during the request.
  const request = useMutation({ ...createToken(), onSuccess: onCreated });
  const [name, setName] = useState('');
  const [role, setRole] = useState('viewer');
  const widest = useWidestScope(clusters);
  const onlyCluster = widest !== 'all' && widest.length === 1 ? widest[0] : undefined;
  const [cluster, setCluster] = useState(onlyCluster ?? '');
  const [days, setDays] = useState(0);
  const [isSubmitted, setSubmitted] = useState(false);
  const isNameMissing = name.trim() === '';
  const submit = (): void => {
    setSubmitted(true);
    if (isNameMissing) return;
    request.mutate(
      {
        name,
        role: role === 'operator' ? 'operator' : 'viewer',
        clusters: cluster === '' ? widest : [cluster],
        forMs: days === 0 ? null : days * DAY_MS,
      },
      { onSuccess: onClose },
    );
  };
  return (
    <FormDialog
      title="Create an API token"
      submitLabel="Create token"
      request={request}
      onSubmit={submit}
      onClose={onClose}
    >
      <Field
        label="Token name"
        hint="The program that will use the token."
        error={isSubmitted && isNameMissing ? 'Enter a name for the token.' : null}
      >
        {(control) => (
          <Input
            {...control}
            required
            maxLength={MAX_DISPLAY_NAME}
            placeholder="prometheus"
            value={name}
            onChange={({ target }) => setName(target.value)}
          />
        )}
      </Field>
      <div className="grid gap-4 sm:grid-cols-3">
        <Field label="Role">
          {(control) => (
            <Select {...control} value={role} onChange={({ target }) => setRole(target.value)}>
              <option value="viewer">viewer (read-only)</option>
              <option value="operator">operator (read and write)</option>
            </Select>
          )}
        </Field>
        <Field label="Cluster">
          {(control) => (
            <Select {...control} value={cluster} onChange={({ target }) => setCluster(target.value)}>
              {onlyCluster === undefined && (
                <option value="">{widest === 'all' ? 'all clusters' : 'all your clusters'}</option>
              )}
              {clusters.map((each) => (
                <option key={each.key} value={each.key}>
                  {each.name}
                </option>
              ))}
            </Select>
          )}
        </Field>
        <Field label="Expires">
          {(control) => (
            <Select {...control} value={days} onChange={({ target }) => setDays(Number(target.value))}>
              <option value="0">never</option>
              <option value="30">in 30 days</option>
              <option value="90">in 90 days</option>
              <option value="365">in 1 year</option>
            </Select>
          )}
        </Field>
      </div>
    </FormDialog>
  );
}
