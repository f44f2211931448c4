package org.candour.casework.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.FirstVersion;
import org.candour.casework.request.Policies;
import org.candour.casework.request.PolicyTemplate;
import org.candour.casework.request.PolicyTexts;
import org.candour.casework.request.Request;
import org.candour.casework.store.StoredFramework;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.Drafts;
import org.candour.casework.store.policy.PolicyText;
import org.candour.casework.store.policy.RevisionRow;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening.PolicyReturned;
import org.candour.proof.Octets;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/** Queries on a partnership's drafts and published policy texts within one request. */
record DraftDesk(Request request, PolicyTexts texts) {

  static DraftDesk of(Request request, Policies policies) {
    return new DraftDesk(request, policies.texts());
  }

  PartnershipId p() {
    return request.partnership();
  }

  Drafts store() {
    return request.tx().drafts();
  }

  List<DraftRow> all() {
    return store().all(p());
  }

  Optional<DraftRow> open() {
    return all().stream().filter(one -> one.state() == DraftRow.State.OPEN).findFirst();
  }

  Optional<DraftRow> find(String id) {
    return all().stream().filter(one -> one.id().equals(id)).findFirst();
  }

  Optional<PolicyText> text(String id, int revision) {
    return store().text(p(), id, revision);
  }

  PolicyText newest(DraftRow draft) {
    return text(draft.id(), draft.revision()).orElseThrow();
  }

  /** Returns the version in force today. */
  int inForce() {
    return request
        .data()
        .history()
        .on(Civil.dayOf(request.now()))
        .map(Framework::version)
        .orElseGet(() -> request.caller().framework().version());
  }

  /**
   * Returns the version to rebase a draft onto: first the one in force, then each later one in
   * turn, because the draft may be intended for a date between two of them.
   */
  Optional<Integer> following(DraftRow draft) {
    List<Integer> versions =
        request.data().history().versions().stream().map(Framework::version).toList();
    int next = Math.max(versions.indexOf(base(draft)) + 1, versions.indexOf(inForce()));
    return versions.stream().skip(next).findFirst();
  }

  /** Returns the version with the latest effective date, past or future. */
  int last() {
    List<Framework> versions = request.data().history().versions();
    return versions.get(versions.size() - 1).version();
  }

  /** Returns the draft that awaits approval. */
  Optional<DraftRow> sent() {
    return all().stream().filter(one -> one.state() == DraftRow.State.SENT).findFirst();
  }

  /** Returns everyone who saved a revision of the draft. */
  Set<PersonId> writers(DraftRow draft) {
    return store().revisions(p(), draft.id()).stream()
        .map(RevisionRow::by)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns the version that a draft amends, skipping withdrawn versions because they never took
   * effect.
   */
  int base(DraftRow draft) {
    return withdrawn(draft.basedOn())
        ? VersionDesk.of(this).standing(draft.basedOn())
        : draft.basedOn();
  }

  /** Returns the version that a withdrawn version was based on. Empty for any other version. */
  Optional<Integer> madeFrom(int version) {
    return withdrawn(version)
        ? Optional.of(VersionDesk.of(this).madeFrom(version))
        : Optional.empty();
  }

  private boolean withdrawn(int version) {
    return request.data().history().withdrawn().stream().anyMatch(one -> one.version() == version);
  }

  /** Returns whether a draft equals its base version, apart from the fields set on submission. */
  boolean changesNothing(DraftRow draft) {
    PolicyText is = newest(draft);
    return published(base(draft))
        .filter(was -> was.examples().equals(is.examples()))
        .filter(was -> texts.same(was.text(), is.text()))
        .isPresent();
  }

  /** Returns whether the caller may approve changes that they did not write. */
  boolean approves() {
    return new Approvers(request).approves();
  }

  /**
   * Returns whether the caller may see drafts and proposals, as an author, approver or scrutineer.
   */
  boolean sees() {
    return request.caller().seesReadings() || approves();
  }

  /** Returns a published version with its examples. */
  Optional<PolicyText> published(int version) {
    return request.tx().partnerships().frameworks(p()).stream()
        .filter(one -> one.version() == version)
        .findFirst()
        .map(this::withExamples);
  }

  /**
   * Returns every template adapted to this partnership, starting with the one it was created from.
   */
  List<TemplateView> templates() {
    Framework own = request.caller().framework();
    FirstVersion its = new FirstVersion(p(), own.name(), own.bankHolidays(), own.inForceFrom());
    String begun = request.tx().openings().template(p()).orElse("");
    return texts.templates().stream()
        .map(one -> template(one, its, one.id().equals(begun)))
        .sorted(Comparator.comparing(one -> !one.begun()))
        .toList();
  }

  private TemplateView template(PolicyTemplate one, FirstVersion its, boolean begun) {
    return new TemplateView(
        one.id(),
        one.name(),
        one.says(),
        begun,
        new PolicyText(texts.begun(one.id(), its).utf8(), texts.begunExamples(one.id(), its)));
  }

  /**
   * Returns {@code mine} with each new rule given a number that is unused in the newest text and in
   * every version.
   */
  PolicyText numbered(PolicyText base, PolicyText newest, PolicyText mine) {
    List<String> published =
        request.tx().partnerships().frameworks(p()).stream().map(one -> one.text().utf8()).toList();
    return texts.numbered(base.text(), newest.text(), mine, published);
  }

  PolicyText withExamples(StoredFramework stored) {
    return new PolicyText(
        stored.text().utf8(),
        store().examples(p(), stored.version()).orElseGet(() -> texts.examples(stored.text())));
  }

  DraftView view(DraftRow draft) {
    int base = base(draft);
    return new DraftView(
        draft,
        newest(draft),
        store().revisions(p(), draft.id()),
        request.data().names(),
        base,
        following(draft),
        returned(draft),
        List.of());
  }

  /** Returns the entries that sent the draft back for changes, matched by text hash. */
  private List<Entry> returned(DraftRow draft) {
    Set<String> sent =
        store().revisions(p(), draft.id()).stream()
            .filter(one -> one.kind() == RevisionRow.Kind.SENT)
            .flatMap(one -> text(draft.id(), one.revision()).stream())
            .map(policy -> Octets.utf8(policy.text()).sha256().hex())
            .collect(Collectors.toSet());
    List<Entry> all =
        sent.isEmpty() ? List.of() : PartnershipJournal.of(request).journal().entries();
    return all.stream()
        .filter(entry -> entry.what() instanceof PolicyReturned it && sent.contains(it.text()))
        .sorted(Comparator.comparing(Entry::place).reversed())
        .toList();
  }
}
