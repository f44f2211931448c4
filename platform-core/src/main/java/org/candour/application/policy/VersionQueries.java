package org.candour.application.policy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.policy.VersionView.Status;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PolicyEvent.PolicyApproved;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.journal.PolicyEvent.PolicyWithdrawn;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.PeopleEngine;
import org.candour.engine.people.EffectiveDateCheck;
import org.candour.engine.people.ProposedVersion;
import org.candour.proof.ByteString;

/** Queries on a partnership's published and pending policy versions within one request. */
record VersionQueries(
    DraftQueries queries,
    List<StoredFramework> published,
    List<JournalEntry> journal,
    List<ProposedVersion> proposed,
    Set<Integer> withdrawn) {

  static VersionQueries of(DraftQueries queries) {
    List<JournalEntry> journal = PartnershipJournal.of(queries.request()).journal().entries();
    return new VersionQueries(
        queries,
        queries.request().tx().partnerships().frameworks(queries.partnership()),
        journal,
        ProposedVersion.in(journal),
        queries.request().tx().partnerships().withdrawn(queries.partnership()));
  }

  /**
   * Returns all versions, newest first. Unpublished ones are included only for users who may see
   * drafts.
   */
  List<VersionView> all() {
    List<VersionView> all = new ArrayList<>();
    published.forEach(storedFramework -> all.add(view(storedFramework)));
    if (queries.canSeeDrafts()) {
      proposed.stream()
          .filter(proposedVersion -> !proposedVersion.approved())
          .reduce((older, newer) -> newer)
          .filter(
              proposedVersion ->
                  published.stream()
                      .noneMatch(
                          storedFramework -> proposedVersion.hasVersion(storedFramework.version())))
          .ifPresent(proposedVersion -> all.add(view(proposedVersion)));
    }
    all.sort(Comparator.comparing(VersionView::version).reversed());
    return List.copyOf(all);
  }

  /** Builds the view of a version that was submitted but not published. */
  private VersionView view(ProposedVersion proposedVersion) {
    Optional<DraftRow> draft = proposedVersion.isPending() ? queries.sent() : Optional.empty();
    PersonId person = queries.request().person();
    boolean wrote =
        proposedVersion.sent().writers().contains(person)
            || proposedVersion.entry().metadata().by().person().equals(person);
    boolean approves = proposedVersion.isPending() && queries.isApprover() && !wrote;
    return new VersionView(
        proposedVersion.sent().version(),
        proposedVersion.isPending() ? Status.WAITS : Status.RETURNED,
        proposedVersion.sent().from(),
        draft.map(queries::newest),
        draft.map(sent -> ByteString.utf8(queries.newestAsStored(sent).text())),
        // the version in force until then, not its original base, which may have been withdrawn
        before(proposedVersion.sent().version(), proposedVersion.sent().from()),
        madeFrom(proposedVersion),
        Optional.of(proposedVersion),
        answers(proposedVersion.sent().version()),
        queries.request().data().names(),
        approves,
        false,
        approves
            ? proposedVersion
                .sharedIdentityWarning(
                    person, PeopleEngine.roster(journal, queries.request().now()))
                .stream()
                .toList()
            : List.of(),
        proposedVersion.isPending()
            && EffectiveDateCheck.hasPassed(
                proposedVersion,
                queries.request().data().history(),
                !PartnershipJournal.of(queries.request()).hasCases(),
                LondonTime.dayOf(queries.request().now())));
  }

  private VersionView view(StoredFramework stored) {
    Status status = status(stored);
    PolicyText text = queries.withExamples(stored);
    Optional<ProposedVersion> approved = approved(stored.version());
    return new VersionView(
        stored.version(),
        status,
        stored.inForceFrom(),
        Optional.of(text),
        Optional.of(stored.text()),
        before(stored.version(), stored.inForceFrom()),
        madeFrom(stored.version()),
        approved,
        answers(stored.version()),
        queries.request().data().names(),
        false,
        status == Status.SCHEDULED && queries.request().caller().canEditPolicy(),
        approved.stream()
            .flatMap(proposedVersion -> proposedVersion.answer().stream())
            .flatMap(answer -> answer.verdict().marks().stream())
            .map(EntryFlag::says)
            .toList(),
        false);
  }

  /**
   * Returns the approval, return and withdrawal entries for a version number. Returns are shown
   * only to users who may see drafts.
   */
  private List<JournalEntry> answers(int version) {
    return journal.stream()
        .filter(
            entry ->
                (entry.event() instanceof PolicyApproved policyApproved
                        && policyApproved.version() == version)
                    || (entry.event() instanceof PolicyReturned back
                        && back.version() == version
                        && queries.canSeeDrafts())
                    || (entry.event() instanceof PolicyWithdrawn policyWithdrawn
                        && policyWithdrawn.version() == version))
        .toList();
  }

  private Status status(StoredFramework stored) {
    if (withdrawn.contains(stored.version())) {
      return Status.WITHDRAWN;
    }
    if (stored.inForceFrom().isAfter(LondonTime.dayOf(queries.request().now()))) {
      return Status.SCHEDULED;
    }
    return stored.version() == queries.inForce() ? Status.IN_FORCE : Status.REPLACED;
  }

  /** Returns the version that the given one replaces on that day, or 0 if there is none. */
  int before(int version, LocalDate day) {
    return queries
        .request()
        .data()
        .history()
        .before(version, day)
        .map(framework -> framework.version())
        .orElse(0);
  }

  private Optional<ProposedVersion> approved(int version) {
    return proposed.stream()
        .filter(
            proposedVersion -> proposedVersion.approved() && proposedVersion.hasVersion(version))
        .findFirst();
  }

  /**
   * Returns the version that, at submission, was due to be in force until its effective date, or 0
   * if there was none.
   */
  private int madeFrom(ProposedVersion proposedVersion) {
    return published.stream()
        .filter(storedFramework -> storedFramework.version() < proposedVersion.sent().version())
        .filter(
            storedFramework ->
                !storedFramework.inForceFrom().isAfter(proposedVersion.sent().from()))
        .filter(
            storedFramework ->
                !withdrawnBefore(proposedVersion.entry().sequence(), storedFramework.version()))
        .max(StoredFramework.IN_ORDER)
        .map(StoredFramework::version)
        .orElse(0);
  }

  private boolean withdrawnBefore(long sequence, int version) {
    return journal.stream()
        .filter(entry -> entry.sequence() < sequence)
        .anyMatch(
            entry ->
                entry.event() instanceof PolicyWithdrawn policyWithdrawn
                    && policyWithdrawn.version() == version);
  }

  /** Returns the version on which a published version was based. */
  int madeFrom(int version) {
    return approved(version).map(this::madeFrom).orElseGet(queries::inForce);
  }

  /** Returns the version itself or, if it was withdrawn, its nearest ancestor that was not. */
  int nearestNotWithdrawn(int version) {
    int candidate = version;
    while (withdrawn.contains(candidate)) {
      candidate = madeFrom(candidate);
    }
    return candidate;
  }
}
