package org.candour.web.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.web.common.ReasonView;

/** Builds the view models of a case's steps and history. */
public record CasePageFactory(CaseView view) {
  /** Builds the page of all steps. */
  public StepsPage steps() {
    return steps("/steps");
  }

  /** Builds the page of all steps with the given tab active. */
  public StepsPage steps(String activeTab) {
    CaseHeader head = CaseHeader.of(view, activeTab);
    return new StepsPage(
        head,
        view.assessment().findings().stream()
            .map(Assessment.Attention::reason)
            .map(ReasonView::of)
            .toList(),
        recordsToConfirm(),
        view.assessment().reviews().stream().map(r -> ReviewPanel.of(r, view, now())).toList(),
        view.assessment().caseDuties().stream()
            .map(r -> ReviewPanel.of(r, view, now()))
            .filter(ReviewPanel::hasApplicableSteps)
            .toList(),
        withheldReasons(),
        List.of());
  }

  /** Returns the meeting records with open findings that the user can confirm or dispute. */
  List<StepsPage.Recorded> recordsToConfirm() {
    Set<Long> sequences =
        view.assessment().findings().stream()
            .map(Assessment.Attention::sequence)
            .collect(Collectors.toSet());
    return view.history().stream()
        .filter(entry -> sequences.contains(entry.sequence()) && !confirmationUrl(entry).isEmpty())
        .map(
            entry ->
                new StepsPage.Recorded(view.formatter().of(entry).title(), confirmationUrl(entry)))
        .toList();
  }

  List<ReasonView> withheldReasons() {
    return Stream.concat(
            view.unseen().stream().map(u -> ReasonView.of(u.why())),
            view.withheld().stream().map(ReasonView::of))
        .toList();
  }

  /** Returns at most this many entries, newest first. */
  public List<HistoryItem> latestEvents(int count) {
    return events(0, count);
  }

  /** The same, after leaving out some of the newest. */
  List<HistoryItem> events(int skipped, int count) {
    CaseEntryFormatter formatter = view.formatter();
    ProtectionLinks protections = ProtectionLinks.of(view);
    return view.history().stream()
        .sorted(Comparator.comparing(JournalEntry::sequence).reversed())
        .skip(skipped)
        .limit(count)
        .map(e -> new HistoryItem(formatter.of(e), links(e, protections)))
        .toList();
  }

  /** Returns one entry; empty if the reader cannot see it. */
  public Optional<HistoryItem> event(long sequence) {
    return view.history().stream()
        .filter(entry -> entry.sequence() == sequence)
        .findFirst()
        .map(
            entry ->
                new HistoryItem(
                    view.formatter().of(entry), links(entry, ProtectionLinks.of(view))));
  }

  private HistoryItem.Links links(JournalEntry entry, ProtectionLinks protections) {
    return new HistoryItem.Links(
        correctionUrl(entry),
        EntryErasurePolicy.canErase(view.caller(), entry)
            ? HistoryItem.url(view, entry.sequence(), "erase")
            : "",
        proofUrl(entry),
        confirmationUrl(entry),
        protections.ofEntry(entry.sequence()));
  }

  /**
   * Returns the URL for confirming a meeting record, if the user attended or may confirm it;
   * otherwise empty.
   */
  private String confirmationUrl(JournalEntry entry) {
    return view.isAskedToConfirm(entry) ? HistoryItem.url(view, entry.sequence(), "meeting") : "";
  }

  private String proofUrl(JournalEntry entry) {
    boolean decides =
        entry.event() instanceof DecisionEvent.DecisionMade
            || entry.event() instanceof DecisionEvent.DisagreementSettled;
    return decides ? HistoryItem.url(view, entry.sequence(), "proof") : "";
  }

  private String correctionUrl(JournalEntry entry) {
    return new CorrectableEntry(view, entry).mayBeCorrected()
        ? HistoryItem.url(view, entry.sequence(), "correct")
        : "";
  }

  private Instant now() {
    return view.assessment().about();
  }
}
