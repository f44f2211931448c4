package org.candour.application.assurance.learning;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.domain.learning.Theme;
import org.candour.domain.learning.Themes;

/**
 * The findings and recommendations that one reader may see, across the partnership.
 *
 * @param counts each theme that has been used or is a priority, most used first
 * @param page those that match the filter: newest first, or most similar first if it has text
 */
public record LearningLibrary(
    Caller caller,
    Themes themes,
    List<ThemeCount> counts,
    ListRows.Page<EarlierLearning.Match> page) {
  private static final int PAGE_SIZE = 20;

  /** The kinds of item that a list can be limited to. */
  public enum Kind {
    FINDINGS("Findings"),
    GOOD_PRACTICE("Good practice"),
    REPEATED("Repeated findings"),
    RECOMMENDATIONS("Recommendations");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Kind> of(String code) {
      return Stream.of(values()).filter(kind -> kind.code().equals(code)).findFirst();
    }

    boolean includes(LearningItem item) {
      return switch (this) {
        case FINDINGS -> !item.recommendation();
        case GOOD_PRACTICE -> item.goodPractice();
        case REPEATED -> item.repeated();
        case RECOMMENDATIONS -> item.recommendation();
      };
    }
  }

  /** What to list. An empty theme or text selects everything. */
  public record Filter(String theme, Optional<Kind> kind, String text) {}

  /** How many findings and recommendations have a theme, or one that counts as it. */
  public record ThemeCount(Theme theme, int findings, int recommendations) {
    public int total() {
      return findings + recommendations;
    }
  }

  static LearningLibrary of(RequestContext request, Filter filter, int number) {
    LearningSearch search = new LearningSearch(request);
    Themes themes = search.themes();
    List<LearningItem> matching =
        (filter.text().isBlank() ? search.items() : search.similarTo(filter.text()))
            .stream()
                .filter(
                    item ->
                        filter.theme().isEmpty() || themes.includes(item.themes(), filter.theme()))
                .filter(item -> filter.kind().map(kind -> kind.includes(item)).orElse(true))
                .toList();
    return new LearningLibrary(
        request.caller(),
        themes,
        themes.all().stream()
            .map(theme -> count(theme, search))
            .filter(count -> count.total() > 0 || count.theme().priority())
            .sorted(Comparator.comparingInt(ThemeCount::total).reversed())
            .toList(),
        new ListRows.Page<>(
            search.show(ListRows.Page.of(matching, number, PAGE_SIZE).rows(), filter.text()),
            number,
            PAGE_SIZE,
            matching.size()));
  }

  private static ThemeCount count(Theme theme, LearningSearch search) {
    List<LearningItem> items =
        search.items().stream()
            .filter(item -> search.themes().includes(item.themes(), theme.id()))
            .toList();
    int recommendations = (int) items.stream().filter(LearningItem::recommendation).count();
    return new ThemeCount(theme, items.size() - recommendations, recommendations);
  }
}
