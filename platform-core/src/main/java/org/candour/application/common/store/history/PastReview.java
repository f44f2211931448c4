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
 * @param reference the partnership's own reference; empty once it has been disposed of
 * @param type the id of its review type
 * @param title its title or pseudonym
 * @param outcome the id of the option decided
 * @param themes the ids of its themes
 * @param source the sheet and row that it came from
 * @param continuedIn the case that is counted in its place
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
    List<PastItem> items,
    State state,
    Optional<LiveCase> continuedIn) {
  /** The most characters in a title. */
  public static final int LONGEST_TITLE = 200;

  public PastReview {
    themes = List.copyOf(themes);
    items = List.copyOf(items);
  }

  /** Creates a review that has finished. */
  public PastReview(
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
    this(
        id,
        reference,
        type,
        title,
        outcome,
        dates,
        themes,
        notes,
        source,
        imported,
        items,
        State.FINISHED,
        Optional.empty());
  }

  /** How far a review had come when it was imported. The constants' names are stored. */
  public enum State {
    FINISHED,
    UNFINISHED,
    /** No review was imported. It holds the plan of a live case, or plans that name no review. */
    PLAN_ONLY
  }

  /** Returns whether it counts as a review. Its items count either way. */
  public boolean countsAsReview() {
    return state != State.PLAN_ONLY && continuedIn.isEmpty();
  }

  /** Whether an item went straight into a case, which alone stores its wording. */
  public boolean isWordedInCase(PastItem item) {
    return state == State.PLAN_ONLY && continuedIn.isPresent() && item.tracked().isPresent();
  }

  /** Returns whether it is unfinished, and no case has taken it over. */
  public boolean isUnderWay() {
    return state == State.UNFINISHED && continuedIn.isEmpty();
  }

  /** Returns the last day that a figure can count it in; empty while any of its work may go on. */
  public Optional<LocalDate> countedUntil() {
    if (state == State.UNFINISHED
        || items.stream()
            .anyMatch(item -> item.progress().status().isOpen() || item.tracked().isPresent())) {
      return Optional.empty();
    }
    return Stream.concat(
            Stream.of(
                Optional.of(dates.received()),
                dates.decided(),
                dates.reported(),
                dates.signedOff(),
                dates.published(),
                dates.ended()),
            items.stream()
                .map(PastItem::progress)
                .flatMap(made -> Stream.of(made.due(), made.done(), made.checked())))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder());
  }

  public PastReview continuedBy(LiveCase live) {
    return with(title, items, Optional.of(live));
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

  /** Returns the open actions that have not become ordinary actions. */
  public List<PastItem> openActions() {
    return items(PastItem.Kind.ACTION).stream().filter(PastItem::isOpenAndUntracked).toList();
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
    return with(new String(newTitle, 0, newTitle.length), changed, continuedIn);
  }

  /** Returns what disposal leaves: the dates, outcome, themes and progress that figures count. */
  public PastReview disposedOf() {
    return new PastReview(
        id,
        "",
        type,
        "",
        outcome,
        dates,
        themes,
        "",
        "",
        imported,
        items.stream().map(PastItem::disposedOf).toList(),
        state,
        continuedIn);
  }

  public boolean isDisposedOf() {
    return reference.isEmpty();
  }

  /** Returns its reference, or says why it has none. */
  public String label() {
    return isDisposedOf() ? "Past review (disposed of)" : reference;
  }

  public PastReview withItems(List<PastItem> others) {
    return with(title, others, continuedIn);
  }

  private PastReview with(String title, List<PastItem> items, Optional<LiveCase> continuedIn) {
    return new PastReview(
        id,
        reference,
        type,
        title,
        outcome,
        dates,
        themes,
        notes,
        source,
        imported,
        items,
        state,
        continuedIn);
  }
}
