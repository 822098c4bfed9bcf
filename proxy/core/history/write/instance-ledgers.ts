/**
 * Writes a history record for each instance that changed. There can be thousands, so they are compared only
 * when the list has changed.
 */

import { withSavedSettings } from '#core/lxd/read/instance-settings.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { instanceKind, instanceName, memberOfInstanceKind } from '../facts.ts';
import type { Fact } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { type Ledger, createLedger } from './ledger.ts';

/** It must be a new object whenever an instance has changed. */
export type ListedInstances = Iterable<Instance>;

export type InstanceLedgers = {
  update(snapshot: ClusterSnapshot, listInstances: () => ListedInstances | null): void;
  dropMember(member: string, fromMs: number): void;
  restore(facts: readonly Fact[]): void;
  forgetValues(): void;
};

/**
 * The `user.*` keys can hold secrets, and history would keep a value after its key is no longer visible. The disks
 * serve only to interpret live metrics.
 */
const toStored = ({
  disks: _disks,
  userDigests: _userDigests,
  userConfig: _userConfig,
  ...instance
}: MonitoredInstance): Instance => withSavedSettings(instance);

export function createInstanceLedgers(emit: (fact: Fact) => void): InstanceLedgers {
  const ledgers = new Map<string, Ledger<Instance>>();
  let written: ListedInstances | null = null;
  const ledgerFor = (member: string): Ledger<Instance> => {
    const ledger =
      ledgers.get(member) ?? createLedger<Instance>(instanceKind(member), InstanceFact, emit, toStored);
    ledgers.set(member, ledger);
    return ledger;
  };
  return {
    update({ rings: { instances: poll }, observedAtMs: nowMs }, listInstances) {
      const list = poll.observedAtMs === null ? null : listInstances();
      if (list === null || list === written) return;
      written = list;
      const namesByMember = new Map<string, Set<string>>();
      for (const instance of list) {
        const name = instanceName(instance);
        ledgerFor(instance.location).put(name, nowMs, instance);
        namesByMember.getOrInsertComputed(instance.location, () => new Set()).add(name);
      }
      for (const [member, ledger] of ledgers) {
        for (const name of ledger.names())
          if (namesByMember.get(member)?.has(name) !== true) ledger.drop(name, nowMs);
      }
    },
    dropMember(member, fromMs) {
      const ledger = ledgers.get(member);
      for (const name of ledger?.names() ?? []) ledger?.drop(name, fromMs);
      ledgers.delete(member);
    },
    forgetValues() {
      for (const ledger of ledgers.values()) ledger.forgetValues();
      written = null;
    },
    restore(facts) {
      ledgers.clear();
      written = null;
      for (const fact of facts) {
        const member = memberOfInstanceKind(fact.kind);
        if (member !== null) ledgerFor(member).restore(fact);
      }
    },
  };
}
