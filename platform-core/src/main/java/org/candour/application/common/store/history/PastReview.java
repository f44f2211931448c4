package org.candour.application.common.store.history;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A review from before the partnership used the service. Absent texts are empty.
 *
 * @param reference the partnership's own reference
 * @param type the id of its review type
 * @param title its title or pseudonym
 * @param outcome the id of the option decided
 * @param themes the ids of its themes
 * @param source the sheet and row that it came from
 */
public record PastReview(
    String id,
    String reference,
    String type,
    String title,
    String outcome,
    Dates dates,
    List<String> themes,
    String notes,
    String source,
    LocalDate imported,
    List<PastItem> items) {
  /** The most characters in a title. */
  public static final int LONGEST_TITLE = 200;

  public PastReview {
    themes = List.copyOf(themes);
    items = List.copyOf(items);
  }

  /**
   * The dates of a past review.
   *
   * @param reported when its outcome was sent to whoever must be told
   * @param approximate whether the day of its referral or outcome is uncertain, so that it cannot
   *     be measured against a time limit
   */
  public record Dates(
      LocalDate received,
      Optional<LocalDate> decided,
      Optional<LocalDate> reported,
      Optional<LocalDate> signedOff,
      Optional<LocalDate> published,
      Optional<LocalDate> ended,
      boolean approximate) {

    /** Creates exact dates. */
    public Dates(
        LocalDate received,
        Optional<LocalDate> decided,
        Optional<LocalDate> reported,
        Optional<LocalDate> signedOff,
        Optional<LocalDate> published,
        Optional<LocalDate> ended) {
      this(received, decided, reported, signedOff, published, ended, false);
    }

    /** Returns when it ended or, if that is not recorded, its latest date. */
    public LocalDate end() {
      return ended.orElseGet(
          () ->
              Stream.of(decided, reported, signedOff, published)
                  .flatMap(Optional::stream)
                  .max(Comparator.naturalOrder())
                  .orElse(received));
    }

    /** Returns the day on which its findings, recommendations and actions are counted as made. */
    public LocalDate learned() {
      return signedOff.or(() -> published).or(() -> decided).orElseGet(this::end);
    }
  }

  public Optional<PastItem> item(String itemId) {
    return items.stream().filter(item -> item.id().equals(itemId)).findFirst();
  }

  public List<PastItem> items(PastItem.Kind kind) {
    return items.stream().filter(item -> item.kind() == kind).toList();
  }

  /**
   * Returns the actions that answer a recommendation or, for an empty id, those that answer none.
   */
  public List<PastItem> actionsFor(String recommendation) {
    return items(PastItem.Kind.ACTION).stream()
        .filter(action -> action.parent().equals(recommendation))
        .toList();
  }

  public List<PastItem> openActions() {
    return items(PastItem.Kind.ACTION).stream()
        .filter(action -> action.progress().status().isOpen())
        .toList();
  }

  /** Returns a copy without an item. The actions of a recommendation then answer none. */
  public PastReview without(String item) {
    return withItems(
        items.stream()
            .filter(each -> !each.id().equals(item))
            .map(each -> each.parent().equals(item) ? each.withoutParent() : each)
            .toList());
  }

  /** Returns a copy whose title and items are worded differently. A title is cut to fit. */
  public PastReview reworded(UnaryOperator<String> change) {
    int[] newTitle = change.apply(title).codePoints().limit(LONGEST_TITLE).toArray();
    List<PastItem> changed =
        items.stream().map(item -> item.withText(change.apply(item.text()))).toList();
    return new PastReview(
        id,
        reference,
        type,
        new String(newTitle, 0, newTitle.length),
        outcome,
        dates,
        themes,
        notes,
        source,
        imported,
        changed);
  }

  public PastReview withItems(List<PastItem> others) {
    return new PastReview(
        id, reference, type, title, outcome, dates, themes, notes, source, imported, others);
  }
}
