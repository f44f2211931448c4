package org.candour.application.reporting.summary;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.summary.CaseSummariser;
import org.candour.engine.summary.CaseSummary;
import org.candour.engine.summary.ReviewSummary;

/**
 * Reads the stored summaries without checking access, and rebuilds those of cases that have
 * changed.
 *
 * <p>A summary is rebuilt when it is next read, and by an hourly job. It is also rebuilt on reading
 * once a deadline has passed, because a repeat can be missed without any entry.
 */
public record SummaryProjector(
    PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {

  /** Rebuilds up to {@code maximum} summaries after this case id, and returns them by case id. */
  public Map<String, CaseSummary> rebuild(String afterId, int maximum) {
    return rebuild(repository().outdated(partnership, afterId, maximum));
  }

  /** Returns what the figures count from a day on, for no reader. */
  public ReviewSummaries countedSince(LocalDate first) {
    return toCount(
        since(first),
        tx.repository(HistoryRepository.class).activeSince(partnership, first),
        new WaitingReferrals(this).all());
  }

  /** Returns the cases that are active or late, for no reader. */
  public ReviewSummaries countedActive() {
    return toCount(active(), List.of(), new WaitingReferrals(this).all());
  }

  Map<String, CaseSummary> active() {
    return unsettled(repository().possiblyActive(partnership, now));
  }

  Map<String, CaseSummary> unsettled() {
    return unsettled(repository().unsettled(partnership));
  }

  private Map<String, CaseSummary> unsettled(List<SummaryRepository.CaseAndSummary> found) {
    Map<String, CaseSummary> cases = current(found, summary -> !summary.hasExpired(now));
    cases.values().removeIf(CaseSummary::isSettled);
    return cases;
  }

  Map<String, CaseSummary> since(LocalDate first) {
    Map<String, CaseSummary> cases = new HashMap<>(repository().current(partnership, first));
    List<String> expired =
        cases.entrySet().stream()
            .filter(each -> each.getValue().hasExpired(now))
            .map(Map.Entry::getKey)
            .toList();
    if (!expired.isEmpty()) {
      cases.putAll(rebuild(tx.cases().byIds(partnership, expired)));
    }
    cases.putAll(rebuild("", Integer.MAX_VALUE));
    return cases;
  }

  /** Returns the cases' summaries by id, after rebuilding those that are missing or of no use. */
  Map<String, CaseSummary> current(
      List<SummaryRepository.CaseAndSummary> found, Predicate<CaseSummary> usable) {
    Map<String, CaseSummary> cases = new HashMap<>();
    List<CaseRow> outdated = new ArrayList<>();
    for (SummaryRepository.CaseAndSummary each : found) {
      each.summary()
          .filter(usable)
          .ifPresentOrElse(
              summary -> cases.put(each.inCase().id(), summary), () -> outdated.add(each.inCase()));
    }
    cases.putAll(rebuild(outdated));
    return cases;
  }

  ReviewSummaries toCount(
      Map<String, CaseSummary> cases, List<PastReview> imported, List<ReviewSummary> waiting) {
    return new ReviewSummaries(
        LondonTime.dayOf(now),
        rows(cases, imported, waiting),
        row -> ReviewSummaries.Access.COUNTED);
  }

  List<ReviewSummary> rows(
      Map<String, CaseSummary> cases, List<PastReview> imported, List<ReviewSummary> waiting) {
    List<ReviewSummary> rows = new ArrayList<>();
    cases.values().forEach(summary -> rows.addAll(summary.reviews()));
    PastReviewSummariser past = new PastReviewSummariser(data);
    TrackedActions tracked = new TrackedActions(rows);
    List<ReviewSummary> pastRows =
        imported.stream().map(review -> tracked.update(review, past.summarise(review))).toList();
    rows.replaceAll(tracked::remainder);
    rows.addAll(pastRows);
    rows.addAll(waiting);
    return rows;
  }

  private SummaryRepository repository() {
    return tx.repository(SummaryRepository.class);
  }

  private Map<String, CaseSummary> rebuild(List<CaseRow> rows) {
    List<StoredCase> cases = data.cases().inBatches(rows);
    Map<String, CaseSummary> rebuilt = new HashMap<>();
    for (int i = 0; i < rows.size(); i++) {
      // A single case has usually just been changed, and so is in the cache with its assessment.
      CaseFile caseFile =
          rows.size() == 1 ? data.cases().file(rows.get(i)) : cases.get(i).caseFile();
      // Another node's clock may be ahead, and the summary must cover every entry under the tag.
      Instant at =
          caseFile.journal().stream()
              .map(entry -> entry.metadata().recorded())
              .reduce(now, (a, b) -> b.isAfter(a) ? b : a);
      DerivedCase derived =
          rows.size() == 1 && at.equals(now)
              ? data.cases().load(rows.get(i), now).derived()
              : new DerivedCase(caseFile, Engine.assess(caseFile, at, at));
      CaseSummary summary =
          new CaseSummariser(caseFile, derived.assessment())
              .summarise(rows.get(i).id(), derived.tasks());
      repository().put(partnership, rows.get(i), summary);
      rebuilt.put(rows.get(i).id(), summary);
    }
    return rebuilt;
  }
}
