package org.candour.casework.policy;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.policy.VersionView.Stands;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.PolicyText;
import org.candour.engine.Engine;
import org.candour.engine.people.ProposedVersion;
import org.candour.journal.Entry;
import org.candour.journal.Happening.PolicyApproved;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.journal.Happening.PolicyWithdrawn;
import org.candour.journal.Mark;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Queries on a partnership's published and pending policy versions within one request. */
record VersionDesk(
    DraftDesk desk,
    List<StoredFramework> published,
    List<Entry> journal,
    List<ProposedVersion> proposed,
    Set<Integer> withdrawn) {

  static VersionDesk of(DraftDesk desk) {
    List<Entry> journal = PartnershipJournal.of(desk.request()).journal().entries();
    return new VersionDesk(
        desk,
        desk.request().tx().partnerships().frameworks(desk.p()),
        journal,
        Engine.proposed(journal),
        desk.request().tx().partnerships().withdrawn(desk.p()));
  }

  /**
   * Returns all versions, newest first. Unpublished ones are included only for users who may see
   * drafts.
   */
  List<VersionView> all() {
    List<VersionView> all = new ArrayList<>();
    published.forEach(one -> all.add(view(one)));
    if (desk.sees()) {
      proposed.stream()
          .filter(one -> !one.approved())
          .reduce((older, newer) -> newer)
          .filter(one -> published.stream().noneMatch(its -> one.is(its.version())))
          .ifPresent(one -> all.add(view(one)));
    }
    all.sort(Comparator.comparing(VersionView::version).reversed());
    return List.copyOf(all);
  }

  Optional<VersionView> one(int version) {
    return all().stream().filter(its -> its.version() == version).findFirst();
  }

  /** Builds the view of a version that was submitted but not published. */
  private VersionView view(ProposedVersion one) {
    Optional<DraftRow> draft = one.waits() ? desk.sent() : Optional.empty();
    PersonId person = desk.request().person();
    boolean wrote =
        one.sent().writers().contains(person) || one.entry().stamp().by().person().equals(person);
    boolean approves = one.waits() && desk.approves() && !wrote;
    return new VersionView(
        one.sent().version(),
        one.waits() ? Stands.WAITS : Stands.RETURNED,
        one.sent().from(),
        draft.map(desk::newest),
        // the version in force until then, not its original base, which may have been withdrawn
        before(one.sent().from()),
        madeFrom(one),
        Optional.of(one),
        answers(one.sent().version()),
        desk.request().data().names(),
        approves,
        false,
        approves
            ? one.noted(person, Engine.roster(journal, desk.request().now())).stream().toList()
            : List.of());
  }

  private VersionView view(StoredFramework stored) {
    Stands stands = stands(stored);
    PolicyText text = desk.withExamples(stored);
    Optional<ProposedVersion> approved = approved(stored.version());
    return new VersionView(
        stored.version(),
        stands,
        stored.inForceFrom(),
        Optional.of(text),
        before(stored.inForceFrom()),
        madeFrom(stored.version()),
        approved,
        answers(stored.version()),
        desk.request().data().names(),
        false,
        stands == Stands.SCHEDULED && desk.request().caller().runs(),
        approved.stream()
            .flatMap(its -> its.answer().stream())
            .flatMap(answer -> answer.verdict().marks().stream())
            .map(Mark::says)
            .toList());
  }

  /**
   * Returns the approval, return and withdrawal entries for a version number. Returns are shown
   * only to users who may see drafts.
   */
  private List<Entry> answers(int version) {
    return journal.stream()
        .filter(
            entry ->
                (entry.what() instanceof PolicyApproved it && it.version() == version)
                    || (entry.what() instanceof PolicyReturned back
                        && back.version() == version
                        && desk.sees())
                    || (entry.what() instanceof PolicyWithdrawn its && its.version() == version))
        .toList();
  }

  private Stands stands(StoredFramework stored) {
    if (withdrawn.contains(stored.version())) {
      return Stands.WITHDRAWN;
    }
    if (stored.inForceFrom().isAfter(Civil.dayOf(desk.request().now()))) {
      return Stands.SCHEDULED;
    }
    return stored.version() == desk.inForce() ? Stands.IN_FORCE : Stands.REPLACED;
  }

  /** Returns the version in force on the day before the given one, or 0 if there is none. */
  int before(LocalDate day) {
    return desk.request().data().history().on(day.minusDays(1)).map(its -> its.version()).orElse(0);
  }

  private Optional<ProposedVersion> approved(int version) {
    return proposed.stream().filter(one -> one.approved() && one.is(version)).findFirst();
  }

  /**
   * Returns the version that, at submission, was due to be in force until its effective date, or 0
   * if there was none.
   */
  private int madeFrom(ProposedVersion its) {
    return published.stream()
        .filter(one -> one.version() < its.sent().version())
        .filter(one -> one.inForceFrom().isBefore(its.sent().from()))
        .filter(one -> !withdrawnBefore(its.entry().place(), one.version()))
        .max(Comparator.comparing(StoredFramework::inForceFrom))
        .map(StoredFramework::version)
        .orElse(0);
  }

  private boolean withdrawnBefore(long place, int version) {
    return journal.stream()
        .filter(entry -> entry.place() < place)
        .anyMatch(entry -> entry.what() instanceof PolicyWithdrawn it && it.version() == version);
  }

  /** Returns the version on which a published version was based. */
  int madeFrom(int version) {
    return approved(version).map(this::madeFrom).orElseGet(desk::inForce);
  }

  /** Returns the version itself or, if it was withdrawn, its nearest ancestor that was not. */
  int standing(int version) {
    int standing = version;
    while (withdrawn.contains(standing)) {
      standing = madeFrom(standing);
    }
    return standing;
  }
}
