package org.candour.application.reporting.figures;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.LiveCase;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.store.learning.FindingRow;
import org.candour.application.common.store.learning.LearningRepository;
import org.candour.application.common.store.summary.SummaryRepository;
import org.candour.application.reporting.summary.ReviewSummaryQuery;
import org.candour.application.reporting.summary.SummaryProjector;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;
import org.candour.domain.time.LondonTime;
import org.candour.domain.time.ReportPeriod;
import org.candour.engine.summary.ReviewSummary;

/** The confirmed themes of live and imported reviews, with the day on which each was found. */
public final class ThemeIndex {

  /** Explains the number beside a theme. */
  public static final String DEFINITION =
      "A review counts once for each theme that it found in the period, and can have several.";

  private record Use(String theme, LocalDate day) {}

  private final Map<SummaryRepository.ReviewKey, List<Use>> uses = new HashMap<>();
  private final Themes themes;

  public ThemeIndex(RequestContext request) {
    this(
        new ReviewSummaryQuery(request).projector(),
        request.repository(HistoryRepository.class).withoutText(request.partnership()));
  }

  /** Leaves out the imported reviews that found nothing from this day on. */
  public static ThemeIndex since(SummaryProjector records, LocalDate first) {
    return new ThemeIndex(
        records,
        records.tx().repository(HistoryRepository.class).activeSince(records.partnership(), first));
  }

  private ThemeIndex(SummaryProjector records, List<PastReview> imported) {
    themes = records.data().history().themes(LondonTime.dayOf(records.now()));
    for (FindingRow finding :
        records.tx().repository(LearningRepository.class).findings(records.partnership())) {
      add(finding.caseId(), finding.review(), finding.themes(), finding.foundOn());
    }
    for (PastReview past : imported) {
      String subject = past.continuedIn().map(LiveCase::id).orElse(past.id());
      String review = past.continuedIn().isPresent() ? "review-1" : "";
      add(subject, review, past.themes(), past.dates().learned());
      past.items().forEach(item -> add(subject, review, item.themes(), past.dates().learned()));
    }
  }

  private void add(String subject, String review, List<String> ids, LocalDate day) {
    ids.forEach(
        id ->
            uses.computeIfAbsent(
                    new SummaryRepository.ReviewKey(subject, review), key -> new ArrayList<>())
                .add(new Use(id, day)));
  }

  /** Returns the reviews that found each theme in a period, in the order of the themes' names. */
  public Map<Theme, List<CountedRow>> byTheme(ReportPeriod period, List<ReviewSummary> reviews) {
    Map<Theme, List<CountedRow>> found =
        new TreeMap<>(Comparator.comparing(Theme::name).thenComparing(Theme::id));
    for (ReviewSummary review : reviews) {
      Set<String> seen = new HashSet<>();
      for (Use use :
          uses.getOrDefault(
              new SummaryRepository.ReviewKey(review.subject(), review.review()), List.of())) {
        if (period.contains(use.day()) && seen.add(use.theme())) {
          found
              .computeIfAbsent(themes.get(use.theme()), theme -> new ArrayList<>())
              .add(new CountedRow(review, use.day()));
        }
      }
    }
    return found;
  }

  /** Names the theme that most reviews found, unless there is a tie or only one review found it. */
  public static Optional<String> leading(Map<Theme, List<CountedRow>> themes) {
    int most = themes.values().stream().mapToInt(List::size).max().orElse(0);
    List<String> names =
        themes.entrySet().stream()
            .filter(theme -> theme.getValue().size() == most)
            .map(theme -> theme.getKey().name())
            .toList();
    return most > 1 && names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
  }
}
