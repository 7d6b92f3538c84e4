# Planted bugs, each a patch of the source. The text to find must occur exactly once. See docs/development/verification.md.

# The fold: which records of the log count

- name: fold-no-epoch-rule
  breaks: 'a reader takes records of an epoch below the highest it has seen'
  foundBy: S1
  seed: 1
  patches:
    - source: io/qonnect/kb/decision/DecisionLogReducer.java
      find: 'return Verdict.StaleEpoch;'
      put: 'return Verdict.Effective;'

- name: fold-no-gap-rule
  breaks: 'a record counts though one before it in its term is missing'
  foundBy: S1
  seed: 2
  patches:
    - source: io/qonnect/kb/decision/DecisionLogReducer.java
      find: 'return d.seq() == seq + 1 ? Verdict.Effective : Verdict.Gap;'
      put: 'return Verdict.Effective;'

- name: fold-takes-duplicates
  breaks: 'a record that is in the log twice counts twice'
  foundBy: S1
  seed: 6
  patches:
    - source: io/qonnect/kb/decision/DecisionLogReducer.java
      find: 'return Verdict.Duplicate;'
      put: 'return Verdict.Effective;'

- name: fold-no-term-id
  breaks: 'an epoch that etcd gave twice belongs to both terms'
  foundBy: S1
  seed: 5
  patches:
    - source: io/qonnect/kb/decision/DecisionLogReducer.java
      find: 'if (!term.equals(d.term())) {'
      put: 'if (term.isEmpty()) {'

- name: fold-no-barrier
  breaks: 'a term counts though it did not begin with a barrier'
  foundBy: S1
  seed: 5
  patches:
    - source: io/qonnect/kb/decision/DecisionLogReducer.java
      find: 'if (d.kind() != Decision.Kind.Barrier || (d.seq() != 0 && !firstOfTheLog)) {'
      put: 'if (firstOfTheLog && d.kind() != Decision.Kind.Barrier) {'

# Leadership: when a term begins, may act, and ends

- name: decides-before-its-barrier
  breaks: 'decides before its own barrier was read back'
  foundBy: S1
  seed: 2
  patches:
    - source: io/qonnect/planner/leadership/LeadershipStateMachine.java
      find: 'return phase == Phase.Leading && nanos < mayActUntil;'
      put: 'return phase != Phase.Follower && nanos < mayActUntil;'

- name: lease-guard-twice-the-ttl
  breaks: 'a lead acts after its lease has expired'
  foundBy: S1
  seed: 3
  patches:
    - source: io/qonnect/planner/leadership/LeaseGuard.java
      find: 'sentAtNanos + ttlNanos / 3 * 2'
      put: 'sentAtNanos + ttlNanos * 2'

- name: no-end-by-a-higher-epoch
  breaks: 'a higher epoch in the log does not end the term'
  foundBy: S1
  seed: 1
  patches:
    - source: io/qonnect/planner/leadership/LeadershipStateMachine.java
      find: 'if (verdict != Verdict.Effective || decision.epoch() < epoch) {'
      put: 'if (verdict != Verdict.Effective || decision.epoch() != epoch) {'

- name: no-epoch-floor
  breaks: 'a term begins though its epoch is not above the highest of the log'
  foundBy: S1
  seed: 1
  patches:
    - source: io/qonnect/planner/leadership/LeadershipStateMachine.java
      find: 'if (granted <= reducer.epoch()) {'
      put: 'if (granted < 0) {'

# Copies: make before break

- name: evicts-without-a-target
  breaks: 'an old copy is removed though no replacement serves'
  foundBy: S6
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/ReplacedCopyDrainRule.java
      find: "                && target.is(CopyState.Serving)\n                && draft.isConfirmed(target)\n                && draft.isReachable(target);"
      put: '                && target.state().runs();'

- name: target-not-confirmed
  breaks: 'an old copy is removed before its replacement is confirmed at its newest stamp'
  foundBy: S6
  seed: 3
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/ReplacedCopyDrainRule.java
      find: "                && draft.isConfirmed(target)\n"
      put: ''

- name: drains-while-in-use
  breaks: 'a copy drains though consumers have not reported their new binding'
  foundBy: S6
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/ReplacedCopyDrainRule.java
      find: '} else if (copy.is(CopyState.Serving) && !used.contains(copy)) {'
      put: '} else if (copy.is(CopyState.Serving)) {'

- name: stale-report-counts
  breaks: 'a report below the copy''s stamp counts'
  foundBy: S6
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/input/PlanningInput.java
      find: 'return observed == null || observed.stamp().isBelow(copy.stamp()) ? null : observed;'
      put: 'return observed;'

- name: goes-without-its-data
  breaks: 'a component with claims moves without its data'
  foundBy: Data
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/facts/ComponentData.java
      find: 'return desired || stillBound ? home : null;'
      put: 'return desired || stillBound ? null : home;'

- name: new-binding-keeps-the-stamp
  breaks: 'a copy keeps its stamp when its bindings change'
  foundBy: S4
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/draft/CopyDraft.java
      find: "\n                || !before.bindings().equals(bindings);"
      put: ';'

- name: forgets-before-gone
  breaks: 'a retired copy is forgotten before its cluster says that it is gone'
  foundBy: S6
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/CopyStateUpdateRule.java
      find: '&& draft.input.gone(copy.before)'
      put: '&& copy.before.state() == CopyState.Retired'

# Output: from decisions to commands

- name: carries-without-a-lease
  breaks: 'a replica that does not lead any more keeps sending commands'
  foundBy: S1
  seed: 7
  patches:
    - source: io/qonnect/planner/leadership/LeadershipStateMachine.java
      find: 'return (phase == Phase.Folding || phase == Phase.Leading) && nanos < mayActUntil;'
      put: 'return phase == Phase.Folding || phase == Phase.Leading;'

# Trimming of the log

- name: trims-before-refreshing
  breaks: 'the log is trimmed past an application without a newer record'
  foundBy: S2
  seed: 12
  patches:
    - source: io/qonnect/planner/trimming/DecisionLogTrimPlanner.java
      find: 'if (target == NONE || trimRequested || !byOffset.headMap(target).isEmpty()) {'
      put: 'if (target == NONE || trimRequested) {'

# Exclusive components, which must never run twice

- name: exclusive-starts-unasked
  breaks: 'an exclusive copy starts though the one before it may still run'
  foundBy: S7
  seed: 19
  patches:
    - source: io/qonnect/planner/copies/facts/Fences.java
      find: 'return copy.state().runs() || !isCertainlyStopped(draft, copy);'
      put: 'return copy.state().runs();'

- name: fence-too-short
  breaks: 'an exclusive copy starts elsewhere before the watchdog has stopped the old one'
  foundBy: S7
  seed: 19
  patches:
    - source: io/qonnect/kb/decision/FencingDelayCalculator.java
      find: 'Optional.of(Duration.ofMillis(fence).plusSeconds(grace).plus(MARGIN));'
      put: 'Optional.of(Duration.ofMillis(fence / 2));'

# The simulation's model of the agent

- name: agent-takes-stale-commands
  breaks: 'an agent acts on a command below the stamp it has acted on'
  foundBy: S4
  seed: 2
  patches:
    - source: io/qonnect/testbed/simulation/cluster/SimMemberCluster.java
      find: 'if (last != null && command.stamp().isBelow(last.stamp())) {'
      put: 'if (last != null && command.stamp().isBelow(Stamp.NONE)) {'

- name: agent-prunes-what-has-no-key
  breaks: 'an agent deletes a component when it reads a tombstone'
  foundBy: S5
  seed: 3
  patches:
    - source: io/qonnect/testbed/simulation/cluster/SimMemberCluster.java
      find: '} else if (entry != null && entry.value() instanceof byte[] bytes) {'
      put: "} else if (entry != null && entry.value() == null) {\n                ComponentKey gone = ComponentKey.parse(entry.key());\n                if (objects.running.containsKey(gone)) {\n                    controller.delete(Command.builder(gone, Stamp.NONE, 0, Command.Action.Stop).build());\n                }\n            } else if (entry != null && entry.value() instanceof byte[] bytes) {"

# Objects that change their component

- name: donor-goes-at-once
  breaks: 'a copy is retired while another component still waits for its objects'
  foundBy: Handover
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/facts/ObjectHandovers.java
      find: '|| (!draft.input.facts().forgotten(donor.cluster)'
      put: '|| (donor.cluster.isEmpty()'

- name: agent-prunes-what-is-held
  breaks: 'an agent deletes objects that it must keep for another component'
  foundBy: Handover
  seed: 4
  patches:
    - source: io/qonnect/agent/reconcile/prune/ObsoleteObjectFinder.java
      find: '&& !command.keep().contains(ref.id()))'
      put: ')'

- name: leaves-inherited-data
  breaks: 'a component that is handed a claim starts away from its data'
  foundBy: Data
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/rules/data/HandoverPlacementRule.java
      find: '!rule.donors.isEmpty()'
      put: 'rule.donors.isEmpty()'
    - source: io/qonnect/planner/copies/rules/data/VolumeHandoverRule.java
      find: 'ObjectHandovers.donors(draft)'
      put: 'List.of()'

# CronJobs in a move

- name: cron-job-never-suspended
  breaks: 'a CronJob is active in the old and the new copy'
  foundBy: Once
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/rules/jobs/CronJobRule.java
      find: 'if (copy != ownerCopy && cronJob.isActiveIn(copy)) {'
      put: 'if (copy != ownerCopy && cronJob.isActiveIn(copy) && !isNew(copy)) {'

- name: last-run-forgotten
  breaks: 'a CronJob continues without the time of its last run'
  foundBy: Once
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/rules/jobs/CronJobRule.java
      find: 'ownerCopy.resume(cronJob.name, cronJob.lastRun(ownerCopy));'
      put: 'ownerCopy.resume(cronJob.name, null);'

- name: runs-not-awaited
  breaks: 'an old copy is stopped while a run of its CronJob goes on'
  foundBy: Once
  seed: 6
  patches:
    - source: io/qonnect/planner/copies/facts/UnfinishedWork.java
      find: '? !replaced.contains(run.cronJob())'
      put: '? replaced.contains(run.cronJob())'

# Calls over links

- name: takes-over-without-a-way
  breaks: 'a new copy takes over before it can reach what it calls'
  foundBy: Calls
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/facts/TakeoverReadiness.java
      find: '&& CallReadiness.mayTakeOver(draft, copy)'
      put: ''

- name: drains-while-called
  breaks: 'an old copy drains while a cluster still sends calls to it'
  foundBy: Calls
  seed: 3
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/ReplacedCopyDrainRule.java
      find: 'uses.addAll(calledFrom.computeIfAbsent(consumer.cluster, this::calledFrom));'
      put: ''

- name: silence-ends-calls
  breaks: 'callers lose the only endpoints because their agent is silent'
  foundBy: Calls
  seed: 3
  patches:
    - source: io/qonnect/planner/connectivity/CallTargetRanking.java
      find: 'CopyState.Draining, CopyState.Stranded);'
      put: 'CopyState.Draining);'

# Readings

- name: outlier-believed
  breaks: 'one measurement that is ten times too high counts at once'
  foundBy: Steady
  seed: 11
  patches:
    - source: io/qonnect/qos/reading/MeasurementWindow.java
      find: 'if (last == null || !isJump(last.value(), next.value())) {'
      put: 'if (last == null || pendingInterval == null) {'

- name: stale-value-attracts
  breaks: 'a component moves to a cluster for the last value of a silent source'
  foundBy: Steady
  seed: 122
  patches:
    - source: io/qonnect/qos/sheet/MoveTargetEvaluator.java
      find: 'return offer.raw().state() == FactState.Fresh ? lead : Math.min(0, lead);'
      put: 'return lead;'

- name: readings-never-followed
  breaks: 'no component follows its readings'
  foundBy: Liveness
  seed: 11
  patches:
    - source: io/qonnect/qos/sheet/MoveTargetEvaluator.java
      find: 'suffices = gain -> gain > 0'
      put: 'suffices = gain -> !live && gain > 0'

# Claims in use

- name: unlisted-claim-does-not-pin
  breaks: 'a component fails over without a claim that it uses but does not list'
  foundBy: Pinned
  seed: 10
  patches:
    - source: io/qonnect/planner/copies/facts/ComponentData.java
      find: 'return draft.input.spec().followsUse()'
      put: 'return component.isEmpty()'

- name: reported-claim-ignored
  breaks: 'a component moves away from the claim that an operator has made for it'
  foundBy: Pinned
  seed: 10
  patches:
    - source: io/qonnect/planner/copies/rules/data/ClaimUseRule.java
      find: 'new TreeSet<>(RecentState.claims(draft, copy));'
      put: 'new TreeSet<>();'

- name: shared-claim-ignored
  breaks: 'a component starts away from the component that lists its claim'
  foundBy: Pinned
  seed: 10
  patches:
    - source: io/qonnect/planner/copies/facts/SharedClaims.java
      find: 'draft.input.claims().groupOf(component)'
      put: 'List.<String>of()'

# Objects that a version drops

- name: prunes-what-pods-use
  breaks: 'an agent deletes a dropped ConfigMap that a pod still mounts'
  foundBy: Pruning
  seed: 1
  patches:
    - source: io/qonnect/agent/reconcile/prune/DroppedObjectPolicy.java
      find: 'if (user != null) {'
      put: 'if (user != null && !facts.available()) {'

- name: prunes-before-the-successor
  breaks: 'an agent deletes a renamed workload while its successor is not ready'
  foundBy: Pruning
  seed: 1
  patches:
    - source: io/qonnect/agent/reconcile/prune/DroppedObjectPolicy.java
      find: 'waits && !facts.available()'
      put: 'waits && facts.hasClaims()'

# Jobs, pauses, gaps and blips

- name: job-not-awaited
  breaks: 'a component moves while its Job runs'
  foundBy: Once
  seed: 12
  patches:
    - source: io/qonnect/planner/copies/facts/MoveHold.java
      find: 'works && !forced ? forJob(draft, copy)'
      put: 'works && forced ? forJob(draft, copy)'

- name: pause-holds-nothing
  breaks: 'a paused application moves for a better offer'
  foundBy: Held
  seed: 5
  patches:
    - source: io/qonnect/planner/copies/facts/MoveHold.java
      find: 'staysInPause && !forced ? forPause(draft)'
      put: 'staysInPause && forced ? forPause(draft)'

- name: gap-ends-a-job
  breaks: 'one report without a run ends the wait for a Job'
  foundBy: Blip
  seed: 13
  patches:
    - source: io/qonnect/planner/copies/facts/CopyJobs.java
      find: 'draft.input.limits().gap()'
      put: '0'

- name: blip-ends-a-wait
  breaks: 'a new copy takes over without an address or a way, because the old one is not ready for a moment'
  foundBy: Blip
  seed: 10
  patches:
    - source: io/qonnect/planner/copies/facts/RecentState.java
      find: 'return downSince == null || downSince > blipStart(draft);'
      put: 'return downSince == null;'

# What a component is charged

- name: charged-the-present-watts
  breaks: 'a component is charged its share of the watts that a meter shows now'
  scenario: load
  foundBy: OwnLoad
  seed: 6
  patches:
    - source: io/qonnect/qos/charge/MeterSplitter.java
      find: 'if (!meter.isReading() ||'
      put: 'if (meter.isReading() ||'

- name: charged-the-manifests-pods
  breaks: 'an autoscaled component is charged for the pods of its manifests'
  scenario: load
  foundBy: OwnLoad
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/draft/CopyDraft.java
      find: 'pods.pods() == wished.pods() ? null : pods'
      put: 'null'

- name: growing-pools-weigh-more
  breaks: 'the nodes that are added for a component raise the mean price of its cluster'
  scenario: load
  foundBy: Gain
  seed: 1
  patches:
    - source: io/qonnect/qos/pool/PoolMix.java
      find: 'elastic ? 1 : Math.max(1, pool.nodes())'
      put: 'Math.max(1, pool.nodes())'

# Which clusters get a Secret

- name: report-clears-a-cluster
  breaks: 'a cluster outside a declaration gets the Secrets of a copy that it reports'
  scenario: reports
  foundBy: Secrets
  seed: 2
  patches:
    - source: io/qonnect/planner/copies/input/SecretClearance.java
      find: 'ComponentSecrets.hasAny(component) && !isEntrusted(component, cluster)'
      put: 'ComponentSecrets.hasAny(component) && input.current() != null && !isEntrusted(component, cluster)'

- name: any-copy-is-trusted
  breaks: 'a copy that was adopted without Secrets gets those of a later version'
  scenario: reports
  foundBy: Secrets
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/input/SecretClearance.java
      find: 'objects.all().isEmpty() || hasSecrets(objects, component)'
      put: 'true'

- name: hand-over-clears-a-cluster
  breaks: 'a renamed component takes its Secrets to a cluster that only claimed its data'
  scenario: reports
  foundBy: Secrets
  seed: 28
  patches:
    - source: io/qonnect/planner/copies/rules/data/HandoverPlacementRule.java
      find: 'draft.input.secrets().allows(component, donor.cluster())'
      put: 'true'

- name: entry-allows-every-cluster
  breaks: 'a cluster that reports an entry gets its TLS Secret'
  scenario: reports
  foundBy: Secrets
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/input/SecretClearance.java
      find: '.filter(pods -> !isEntrusted(pods, cluster))'
      put: '.filter(pods -> false)'

- name: excluded-cluster-stays-trusted
  breaks: 'a cluster that a user has excluded keeps getting Secrets by reporting a Job'
  scenario: reports
  foundBy: Secrets
  seed: 2
  patches:
    - source: io/qonnect/planner/copies/input/SecretClearance.java
      find: 'return !component.affinity().asWritten().allows(cluster)'
      put: 'return false'

- name: reported-label-is-trusted
  breaks: 'a reported label satisfies a selector although declared labels are required'
  scenario: reports
  foundBy: Secrets
  seed: 1
  patches:
    - source: io/qonnect/qos/profile/ClusterProfileAssembler.java
      find: 'registration == null || !registration.labels().containsKey(key)'
      put: 'registration == null'

- name: undeclared-copy-is-replaced
  breaks: 'a restored database outside its declaration is replaced by an empty one'
  scenario: reports
  foundBy: Undeclared
  seed: 2
  patches:
    - source: io/qonnect/planner/copies/rules/choice/RunningCopyAdoptionRule.java
      find: '} else if (!undeclared.isEmpty()) {'
      put: '} else if (false) {'

- name: revoked-cluster-gets-commands
  breaks: 'a revoked cluster gets the commands of the copies that it still has'
  scenario: reports
  foundBy: Revoked
  seed: 1
  patches:
    - source: io/qonnect/planner/output/RevocationGate.java
      find: 'if (ofCluster == null) {'
      put: 'if (true) {'

- name: revoked-cluster-is-heard
  breaks: 'heartbeats bring a revoked cluster back'
  scenario: reports
  foundBy: Revoked
  seed: 1
  patches:
    - source: io/qonnect/planner/lead/ClusterInputHandler.java
      find: 'List<Event> report(InputArrival arrival, LeadInput.ReportRead read) {'
      put: 'List<Event> report(InputArrival arrival, LeadInput.ReportRead read) { if (read.report().heartbeat() != null) { heartbeat(arrival, read, read.report().heartbeat()); }'

- name: named-cluster-gets-all-secrets
  breaks: 'a cluster with secrets: Named gets the Secrets of a component that allows any cluster'
  scenario: reports
  foundBy: Secrets
  seed: 19
  patches:
    - source: io/qonnect/qos/filter/ClusterAttributes.java
      find: 'if (!onlyNamedSecrets) {'
      put: 'if (true) {'

- name: shared-secret-is-not-recorded
  breaks: 'a Secret that a component only uses is missing from the list of revoke'
  scenario: reports
  foundBy: Revoked
  seed: 2
  patches:
    - source: io/qonnect/planner/copies/draft/ObjectOwnershipTracker.java
      find: 'ObjectIds.recordedFor(component)'
      put: 'ObjectIds.listedBy(component)'

# Components in several clusters

- name: across-ignored
  breaks: 'a slot starts in the zone of a sibling'
  scenario: spread
  foundBy: Apart
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/facts/SlotSet.java
      find: '.filter(other -> valueOf(draft, component, other).equals(value))'
      put: '.filter(other -> false)'

- name: first-slot-replaces-all
  breaks: 'a copy drains because the first slot serves'
  scenario: spread
  foundBy: Count
  seed: 3
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/ReplacedCopyDrainRule.java
      find: 'private boolean hasSuccessor(CopyDraft copy) {'
      put: 'private boolean hasSuccessor(CopyDraft old) { return !old.slot().isSite() && hasSuccessor(old, draft.targetCopy(io.qonnect.kb.decision.Slot.first(old.component))); } private boolean hasSuccessor(CopyDraft copy, CopyDraft first) { if (first != null && first != copy && first.is(CopyState.Serving) && draft.isConfirmed(first) && draft.hasHeartbeats(copy) && draft.hasBeenAvailableFor(copy, draft.input.limits().progressDeadline())) { return true; }'

- name: slots-move-together
  breaks: 'a slot moves for gain while a sibling moves'
  scenario: spread
  foundBy: Count
  seed: 20
  patches:
    - source: io/qonnect/planner/copies/facts/SlotMoveGate.java
      find: 'return allowsDrain(draft, slot) &&'
      put: 'return'

- name: silent-site-stopped
  breaks: 'the copy at a site is stopped when the site counts as lost'
  scenario: spread
  foundBy: Site
  seed: 4
  patches:
    - source: io/qonnect/planner/copies/rules/spread/SiteRule.java
      find: 'private void stopIfDrained(CopyDraft copy) {'
      put: 'private void stopIfDrained(CopyDraft copy) { if (draft.input.lostFor(copy.cluster, 0)) { stop(copy, DecisionCause.ClusterLost, "lost"); return; }'

- name: node-empties-site
  breaks: 'the copy at a site is stopped when its nodes lose a label'
  scenario: spread
  foundBy: Site
  seed: 20
  patches:
    - source: io/qonnect/planner/copies/facts/Sites.java
      find: 'copy == null ? null : copy.nodeLabels()'
      put: 'null'

- name: sites-leave-at-once
  breaks: 'a version takes its sites away without waves'
  scenario: spread
  foundBy: Waves
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/rules/spread/LeavingSites.java
      find: 'return hasWaves'
      put: 'return false && hasWaves'

- name: restore-forgets-addresses
  breaks: 'after a restore, a caller gets the address of the nearest copy instead of the one that it has'
  scenario: spread
  foundBy: Site
  seed: 20
  patches:
    - source: io/qonnect/planner/copies/rules/lifecycle/ProviderBindingRule.java
      find: 'found == null ? Map.of() : found.providers()'
      put: 'Map.of()'

- name: waves-do-not-soak
  breaks: 'a wave passes as soon as its copies are Available'
  scenario: spread
  foundBy: Waves
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/rules/spread/Wave.java
      find: 'soak.toNanos()'
      put: '0'

- name: rollback-drops-claims
  breaks: 'copies go back to a baseline that lacks their claim'
  scenario: spread
  foundBy: Waves
  seed: 18
  patches:
    - source: io/qonnect/planner/copies/rules/spread/Baselines.java
      find: '.filter(name -> !Set.copyOf(claims.listed(name))'
      put: '.filter(name -> false && !Set.copyOf(claims.listed(name))'

- name: nearest-though-empty
  breaks: 'calls go to the nearest slot, even if only another one has endpoints'
  scenario: spread
  foundBy: Switch
  seed: 1
  patches:
    - source: io/qonnect/planner/connectivity/CallTargetChooser.java
      find: 'Comparator.comparing(CallTarget::empty)'
      put: 'Comparator.comparing((CallTarget any) -> false)'

- name: agent-never-switches
  breaks: 'an agent keeps calling a cluster that misses its probes'
  scenario: spread
  foundBy: Switch
  seed: 14
  patches:
    - source: io/qonnect/agent/link/RunnerUpSwitch.java
      find: 'return planned.isDown() &&'
      put: 'return false && planned.isDown() &&'

- name: restore-not-compared
  breaks: 'an agent accepts restored files that differ from the saved ones'
  scenario: data
  foundBy: Permit
  seed: 51
  patches:
    - source: io/qonnect/agent/data/DataReceiver.java
      find: 'for (int i = 0; last && i < snapshots.size(); i++) {'
      put: 'for (int i = snapshots.size(); last && i < snapshots.size(); i++) {'

- name: third-ordinal-stays-behind
  breaks: 'an agent moves only the first two claims of a StatefulSet'
  scenario: data
  foundBy: Permit
  seed: 9
  patches:
    - source: io/qonnect/agent/data/ClaimLayout.java
      find: '(0|[1-9][0-9]{0,8})'
      put: '(0|1)'

- name: reported-home-mistaken
  breaks: 'after a restore, the lead starts a stopped component in a cluster that reports no data'
  scenario: data
  foundBy: Permit
  seed: 30
  patches:
    - source: io/qonnect/planner/copies/rules/transfer/DataHomeRule.java
      find: 'reportedHome(reports))'
      put: >-
        reportedHome(reports).flatMap(home ->
        draft.input.facts().registered().stream().filter(any -> !reports.containsKey(any)).findFirst()))

- name: mark-counts-as-proof
  breaks: 'an agent overwrites or deletes a marked claim without looking at its files'
  scenario: data
  foundBy: Expendable
  seed: 27
  patches:
    - source: io/qonnect/agent/data/TaskStep.java
      find: '!claim.isBeingRestored()'
      put: 'claim.mark() == null'

- name: unmarked-claim-overwritten
  breaks: 'an agent restores into a claim that is no copy'
  scenario: data
  foundBy: Expendable
  seed: 24
  patches:
    - source: io/qonnect/agent/data/TaskStep.java
      find: '!claim.isBeingRestored()'
      put: 'claim.mark() != null && !claim.isBeingRestored()'

- name: stop-for-a-move-deletes
  breaks: 'the lead stops the source of a move as if the component were deleted'
  scenario: data
  foundBy: Expendable
  seed: 1
  patches:
    - source: io/qonnect/planner/copies/rules/transfer/TransferStepRule.java
      find: 'enter(move.withStep(Transfer.Step.Save)'
      put: 'source.retirePermanently("it moves"); enter(move.withStep(Transfer.Step.Save)'

- name: any-run-gets-a-permit
  breaks: 'an agent lets pods start for a lead of an earlier release, which knows no data'
  scenario: data
  foundBy: Permit
  seed: 22
  patches:
    - source: io/qonnect/agent/data/PermitKeeper.java
      find: 'DataRecord next = record;'
      put: 'DataRecord next = task == null ? grant(record, DataTask.begin("", 0)) : record;'

- name: pods-need-no-permit
  breaks: 'the reader adds no permit to the workloads of a component with data'
  scenario: data
  foundBy: OneWriter
  seed: 25
  patches:
    - source: io/qonnect/admission/application/DataReader.java
      find: 'object.kind().movesWithData() ?'
      put: 'false ?'

- name: lost-home-is-replaced
  breaks: 'the lead starts a component afresh while its home is cut off'
  scenario: data
  foundBy: OneWriter
  seed: 25
  patches:
    - source: io/qonnect/planner/copies/rules/transfer/DataHomeRule.java
      find: 'Decision current = draft.input.current();'
      put: >-
        Decision current = draft.input.current();
        draft.data.forgetHomes((pinned, at) -> pinned.equals(name) && draft.input.lostFor(at, 0));

- name: deleted-claim-is-stopped
  breaks: 'an agent stops a pod whose claim is being deleted'
  scenario: data
  foundBy: Expendable
  seed: 56
  patches:
    - source: io/qonnect/agent/data/MoveObstacle.java
      find: 'claim.bound() && claim.deleting()'
      put: 'false'

- name: missing-secret-ignored
  breaks: 'a destination does not check what the pods need'
  scenario: data
  foundBy: Liveness
  seed: 35
  patches:
    - source: io/qonnect/agent/data/DataReceiver.java
      find: '!lacking.isEmpty()'
      put: 'false'

- name: way-back-drops-writes
  breaks: 'after a failed start, the data goes back without what the pods have written'
  scenario: data
  foundBy: Permit
  seed: 55
  patches:
    - source: io/qonnect/agent/data/DataSender.java
      find: 'Snapshot.checksums(arrival.snapshots())::equals'
      put: 'any -> true'

- name: first-home-counts-as-empty
  breaks: 'the lead lets a component that has never served leave its bound claims behind'
  scenario: data
  foundBy: Permit
  seed: 547
  patches:
    - source: io/qonnect/planner/copies/rules/transfer/EmptyHomeRule.java
      find: 'observed.kept() == null'
      put: 'true'

- name: failover-waits-for-a-node
  breaks: 'a failover takes a new node for as good as a present one, and waits for it'
  scenario: fit
  foundBy: Soonest
  seed: 6
  patches:
    - source: io/qonnect/planner/capacity/Fit.java
      find: 'down ? 2 : ifNotDown'
      put: 'ifNotDown'
    - source: io/qonnect/planner/copies/facts/StuckCopyDetector.java
      find: ' && !failsOver'
      put: ''

- name: lower-pods-are-no-room
  breaks: 'pods of a lower priority count as used room'
  scenario: fit
  foundBy: Priority
  seed: 8
  patches:
    - source: io/qonnect/planner/capacity/NodeRoom.java
      find: 'free.plus(pods.below(priority.value()))'
      put: 'free'

- name: job-waits-until-its-deadline
  breaks: 'the last start of a Job leaves no time for the Job itself'
  scenario: jobs
  foundBy: StartsInTime
  seed: 6
  patches:
    - source: io/qonnect/planner/copies/rules/jobs/JobStartRule.java
      find: '.minus(run.spec().takes())'
      put: ''

- name: repeated-publish-runs-again
  breaks: 'publishing the same document begins a new run while the last one goes on'
  scenario: jobs
  foundBy: RunsOnce
  seed: 2
  patches:
    - source: io/qonnect/planner/copies/rules/jobs/JobRunRule.java
      find: '(wasDone() || hasFailed(copy))'
      put: 'true'
