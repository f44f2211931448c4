package org.candour.web.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.casework.request.Caller;
import org.candour.engine.progress.Assessment;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.tenancy.PersonId;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.ReasonView;
import org.candour.wording.CaseEntryWords;

/** Builds the view models of a case's steps and history. */
record CasePages(CaseView view) {
  /** Builds the page of all steps. */
  StepsPage steps() {
    return steps("/steps");
  }

  /** Builds the page of all steps with the given tab active. */
  StepsPage steps(String open) {
    CaseHead head = CaseHead.of(view, open);
    return new StepsPage(
        head,
        view.assessment().findings().stream()
            .map(Assessment.Attention::reason)
            .map(ReasonView::of)
            .toList(),
        recorded(),
        view.assessment().reviews().stream()
            .map(r -> ReviewPanel.of(r, view, head.base(), now()))
            .toList(),
        view.assessment().itself().stream()
            .map(r -> ReviewPanel.of(r, view, head.base(), now()))
            .filter(ReviewPanel::isAskedFor)
            .toList(),
        unseen());
  }

  /** Returns the meeting records with open findings that the user can confirm or dispute. */
  private List<StepsPage.Recorded> recorded() {
    Set<Long> places =
        view.assessment().findings().stream()
            .map(Assessment.Attention::place)
            .collect(Collectors.toSet());
    return view.history().stream()
        .filter(entry -> places.contains(entry.place()) && !said(entry).isEmpty())
        .map(entry -> new StepsPage.Recorded(view.words().of(entry).title(), said(entry)))
        .toList();
  }

  private Caller caller() {
    return view.caller();
  }

  List<ReasonView> unseen() {
    return Stream.concat(
            view.unseen().stream().map(u -> ReasonView.of(u.why())),
            view.withheld().stream().map(ReasonView::of))
        .toList();
  }

  /** Returns the history, newest first. */
  List<Event> events() {
    CaseEntryWords words = view.words();
    return view.history().stream()
        .sorted(Comparator.comparing(Entry::place).reversed())
        .map(e -> new Event(words.of(e), links(e)))
        .toList();
  }

  private Event.Links links(Entry entry) {
    return new Event.Links(
        correct(entry), Erasable.href(caller(), view, entry), proof(entry), said(entry));
  }

  /** Returns the sequence numbers of the entries that await confirmation. */
  private Set<Long> waiting() {
    return KnownEntry.upTo(Instant.MAX, view.history()).stream()
        .filter(KnownEntry::waits)
        .map(KnownEntry::place)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the URL for confirming a meeting record, if the user attended or may confirm it;
   * otherwise empty.
   */
  private String said(Entry entry) {
    PersonId person = caller().who().person();
    boolean asked =
        entry
            .what()
            .restsOn()
            .filter(
                sitting ->
                    (caller().runs() && waiting().contains(entry.place()))
                        || sitting.present().stream().anyMatch(a -> a.person().equals(person)))
            .isPresent();
    return asked
        ? CaseHead.address(caller(), view.reference())
            + Addresses.of("history", Long.toString(entry.place()), "meeting")
        : "";
  }

  private String proof(Entry entry) {
    boolean decides =
        entry.what() instanceof Happening.DecisionMade
            || entry.what() instanceof Happening.DisagreementSettled;
    return decides
        ? CaseHead.address(caller(), view.reference())
            + Addresses.of("history", Long.toString(entry.place()), "proof")
        : "";
  }

  private String correct(Entry entry) {
    CorrectableEntry amended = new CorrectableEntry(view, entry);
    return amended.mayBeCorrectedBy(caller()) ? amended.href(caller()) : "";
  }

  private Instant now() {
    return view.assessment().about();
  }
}
