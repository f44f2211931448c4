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
  /** The share of words that a reworded item must keep to be recognised. */
  private static final double SHARED_WORDS = 0.6;

  private final Instant now;
  private final boolean rewords;
  private final Map<String, PastReview> reviews = new HashMap<>();

  /** The items that earlier rows of this file have added or matched. */
  private final Set<String> claimed = new HashSet<>();

  /**
   * What identifies the item in a row.
   *
   * @param owner the words of an owner that is not one agency
   */
  record Identity(
      PastItem.Kind kind,
      String number,
      String parent,
      String text,
      String agency,
      String owner,
      String source) {}

  PastItemMerger(List<PastReview> stored, Instant now, boolean rewords) {
    this.rewords = rewords;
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
   * wording, or as a small rewording with the same number or row. Every plan numbers from 1, so a
   * number alone identifies nothing.
   */
  PastItem find(String review, Identity wanted) {
    List<PastItem> free =
        review(review).items(wanted.kind()).stream()
            .filter(item -> !claimed.contains(item.id()))
            .toList();
    List<Predicate<PastItem>> rules =
        List.of(
            item -> hasWording(item, wanted) && item.progress().agency().equals(wanted.agency()),
            item -> hasWording(item, wanted),
            item -> rewords && hasPlace(item, wanted) && isSimilar(item.text(), wanted.text()));
    return rules.stream()
        .flatMap(rule -> free.stream().filter(rule))
        .filter(item -> mayHaveOwner(item, wanted))
        .findFirst()
        .orElseGet(() -> blank(wanted.kind()));
  }

  /** Returns the recommendations with a number: this file's if it has any, or else all. */
  List<PastItem> numbered(String review, String number) {
    List<PastItem> all =
        review(review).items(PastItem.Kind.RECOMMENDATION).stream()
            .filter(item -> hasNumber(item, number))
            .toList();
    List<PastItem> own = all.stream().filter(item -> claimed.contains(item.id())).toList();
    return own.isEmpty() ? all : List.of(own.get(own.size() - 1));
  }

  private static boolean hasPlace(PastItem item, Identity wanted) {
    return item.source().equals(wanted.source())
        || (!wanted.number().isEmpty()
            && hasNumber(item, wanted.number())
            && hasParent(item, wanted));
  }

  /** Two schools can be matched to one agency, so an owner's own words are compared first. */
  private static boolean mayHaveOwner(PastItem item, Identity wanted) {
    String agency = item.progress().agency();
    String words = PastItem.ownerIn(item.notes());
    if (!words.isEmpty() && !wanted.owner().isEmpty()) {
      return HistoryTarget.key(words).equals(HistoryTarget.key(wanted.owner()));
    }
    return (agency + words).isEmpty()
        || (wanted.agency() + wanted.owner()).isEmpty()
        || agency.equals(wanted.agency());
  }

  private PastItem blank(PastItem.Kind kind) {
    return new PastItem(
        Ids.next(now), kind, "", "", "", List.of(), false, PastItem.Progress.NONE, "", "");
  }

  private static boolean hasNumber(PastItem item, String number) {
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

  static boolean isSimilar(String first, String second) {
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

  /**
   * Adds or replaces an item, and returns whether that changed anything. One that is tracked stays
   * as it is.
   */
  boolean put(String review, PastItem item) {
    claimed.add(item.id());
    List<PastItem> items = new ArrayList<>(review(review).items());
    int position = items.stream().map(PastItem::id).toList().indexOf(item.id());
    if (position < 0) {
      items.add(item);
    } else if (items.get(position).tracked().isPresent()
        || haveSameContent(items.get(position), item)) {
      return false;
    } else {
      items.set(position, item);
    }
    reviews.put(review, review(review).withItems(items));
    return true;
  }
}
