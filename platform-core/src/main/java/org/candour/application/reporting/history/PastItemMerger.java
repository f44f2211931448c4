package org.candour.application.reporting.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.imports.ImportColumn;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;

/**
 * Adds the items of one file to past reviews. An item that is already stored is corrected in place,
 * so that importing a file twice adds nothing.
 */
final class PastItemMerger {
  /** The share of words that a reworded item must keep to be recognised by its row. */
  private static final double SHARED_WORDS = 0.6;

  private final Instant now;
  private final Map<String, PastReview> reviews = new HashMap<>();

  /** The items that earlier rows of this file have added or matched. */
  private final Set<String> claimed = new HashSet<>();

  /** What identifies the item in a row. */
  record Identity(
      PastItem.Kind kind,
      String number,
      String parent,
      String text,
      String agency,
      String source) {}

  PastItemMerger(List<PastReview> stored, Instant now) {
    this.now = now;
    stored.forEach(review -> reviews.put(review.id(), review));
  }

  PastReview review(String id) {
    return Objects.requireNonNull(reviews.get(id));
  }

  /** Returns the item with the same wording that an earlier row of this file gave. */
  Stream<PastItem> repeated(String review, Identity wanted) {
    return review(review).items(wanted.kind()).stream()
        .filter(item -> claimed.contains(item.id()) && hasWording(item, wanted));
  }

  /**
   * Returns the stored item that a row is about, or else a blank new one. It is found by its
   * wording, then by its number, then as a rewording of what the same row said before.
   */
  PastItem find(String review, Identity wanted) {
    List<PastItem> free =
        review(review).items(wanted.kind()).stream()
            .filter(item -> !claimed.contains(item.id()))
            .toList();
    Predicate<PastItem> sameOwner =
        item ->
            item.progress().agency().isEmpty()
                || wanted.agency().isEmpty()
                || item.progress().agency().equals(wanted.agency());
    List<Predicate<PastItem>> rules =
        List.of(
            item -> hasWording(item, wanted) && item.progress().agency().equals(wanted.agency()),
            item -> hasWording(item, wanted) && sameOwner.test(item),
            item ->
                !wanted.number().isEmpty()
                    && hasNumber(item, wanted.number())
                    && hasParent(item, wanted),
            item ->
                item.source().equals(wanted.source())
                    && sameOwner.test(item)
                    && isSimilar(item.text(), wanted.text()));
    return rules.stream()
        .flatMap(rule -> free.stream().filter(rule))
        .findFirst()
        .orElseGet(() -> blank(wanted.kind()));
  }

  private PastItem blank(PastItem.Kind kind) {
    return new PastItem(
        Ids.next(now), kind, "", "", "", List.of(), false, PastItem.Progress.NONE, "", "");
  }

  static boolean hasNumber(PastItem item, String number) {
    return HistoryTarget.key(item.number()).equals(HistoryTarget.key(number));
  }

  private static boolean hasWording(PastItem item, Identity wanted) {
    return hasParent(item, wanted)
        && ImportColumn.normaliseValue(item.text())
            .equals(ImportColumn.normaliseValue(wanted.text()));
  }

  private static boolean hasParent(PastItem item, Identity wanted) {
    return wanted.parent().isEmpty()
        || item.parent().isEmpty()
        || item.parent().equals(wanted.parent());
  }

  private static boolean isSimilar(String first, String second) {
    Set<String> shared = words(first);
    Set<String> all = words(second);
    shared.retainAll(all);
    all.addAll(words(first));
    return shared.size() >= SHARED_WORDS * all.size();
  }

  private static Set<String> words(String text) {
    return new HashSet<>(List.of(ImportColumn.normaliseValue(text).split(" ", -1)));
  }

  /** Returns whether two items say the same, wherever they came from. */
  static boolean haveSameContent(PastItem a, PastItem b) {
    return List.of(
            a.number(), a.parent(), a.text(), a.themes(), a.goodPractice(), a.progress(), a.notes())
        .equals(
            List.of(
                b.number(),
                b.parent(),
                b.text(),
                b.themes(),
                b.goodPractice(),
                b.progress(),
                b.notes()));
  }

  /** Adds or replaces an item, and returns whether that changed anything. */
  boolean put(String review, PastItem item) {
    claimed.add(item.id());
    List<PastItem> items = new ArrayList<>(review(review).items());
    int position = items.stream().map(PastItem::id).toList().indexOf(item.id());
    if (position < 0) {
      items.add(item);
    } else if (haveSameContent(items.get(position), item)) {
      return false;
    } else {
      items.set(position, item);
    }
    reviews.put(review, review(review).withItems(items));
    return true;
  }
}
