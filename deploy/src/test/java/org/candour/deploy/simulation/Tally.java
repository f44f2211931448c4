package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.reporting.figures.Measure;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.ReportPeriod;

/**
 * The simulation's own count of what it did. It must never read a summary, a projection or {@code
 * Figures}, because it is what they are checked against.
 *
 * <p>It takes only the entries, the steps' states and their due dates from a case.
 */
final class Tally {
  private record ActionKey(String reference, String action) {}

  private record BusinessFigure(String table, LocalDate day, long value) {}

  private final SimulatedClock clock;
  private final List<BusinessFigure> business = new ArrayList<>();
  private final Map<String, TalliedReview> reviews = new TreeMap<>();
  private final Map<ActionKey, TalliedAction> actions = new LinkedHashMap<>();
  private final Map<String, CaseDiary> diaries = new TreeMap<>();
  private final Set<String> setAside = new HashSet<>();

  /**
   * What a figure covers.
   *
   * @param reviews is given nothing for an action that belongs to no review
   */
  record Scope(
      String name, Predicate<Optional<TalliedReview>> reviews, Predicate<TalliedAction> actions) {
    static final Scope ALL = new Scope("all", review -> true, action -> true);

    Scope ownedBy(String agency) {
      return new Scope(agency, reviews, action -> action.agency.equals(agency));
    }

    static Scope of(String name, Predicate<TalliedReview> wanted) {
      return new Scope(name, review -> review.filter(wanted).isPresent(), action -> true);
    }
  }

  Tally(SimulatedClock clock) {
    this.clock = clock;
  }

  void referred(String reference, ReviewType type, LocalDate received) {
    TalliedReview review = new TalliedReview(type, received);
    reviews.put(reference, review);
    diaries.put(reference, new CaseDiary(review));
  }

  /** Returns a reference that no imported review has. */
  String nextImport() {
    return "PAST-" + (reviews.size() - diaries.size() + 1);
  }

  void imported(String reference, TalliedReview review) {
    reviews.put(reference, review);
  }

  void agreed(String reference, String id, TalliedAction action) {
    actions.put(new ActionKey(reference, id), action);
  }

  /** Notes what the last act did to a case. Call it before the day changes. */
  void note(CaseState state) {
    diary(state.reference()).note(state, clock.today());
  }

  /** Stops counting a review and its actions. */
  void setAside(String reference) {
    setAside.add(reference);
  }

  /** Erasing a whole case erases its coded answers, and the history that was imported into it. */
  void erased(String reference) {
    if (reviews.containsKey(reference)) {
      review(reference)
          .answers
          .replaceAll(
              (question, answer) -> new TalliedReview.CodedAnswer("", "Erased", answer.day()));
    }
    actions
        .keySet()
        .removeIf(
            key -> key.reference().equals(reference) && key.action().startsWith(Imports.WORDING));
  }

  void restored(String reference) {
    setAside.remove(reference);
  }

  TalliedReview review(String reference) {
    return reviews.get(reference);
  }

  TalliedAction action(String reference, String id) {
    return actions.get(new ActionKey(reference, id));
  }

  CaseDiary diary(String reference) {
    return diaries.get(reference);
  }

  /** Returns the references of the cases that count. */
  List<String> cases() {
    return diaries.keySet().stream().filter(each -> !setAside.contains(each)).toList();
  }

  /** Returns the reference behind each thing that a measure counts. */
  List<String> counted(Measure measure, ReportPeriod period, Scope scope) {
    LocalDate end = end(period);
    return Stream.concat(
            reviews.keySet().stream().filter(each -> review(each).counts(measure, period, end)),
            actions.entrySet().stream()
                .filter(each -> scope.actions().test(each.getValue()))
                .filter(each -> each.getValue().counts(measure, period, end))
                .map(each -> each.getKey().reference()))
        .filter(each -> !setAside.contains(each))
        .filter(each -> scope.reviews().test(Optional.ofNullable(review(each))))
        .sorted()
        .toList();
  }

  /** Returns the reviews that a figure covers, whatever their dates. */
  Stream<TalliedReview> reviews(Scope scope) {
    return reviews.keySet().stream()
        .filter(each -> !setAside.contains(each))
        .map(this::review)
        .filter(review -> scope.reviews().test(Optional.of(review)));
  }

  /** Returns the actions that a figure covers, whatever their dates. */
  Stream<TalliedAction> actions(Scope scope) {
    return actions.keySet().stream()
        .filter(key -> !setAside.contains(key.reference()))
        .filter(key -> scope.reviews().test(Optional.ofNullable(review(key.reference()))))
        .map(actions::get)
        .filter(scope.actions());
  }

  /** Returns a period's last day, or today if that is earlier. */
  LocalDate end(ReportPeriod period) {
    return Collections.min(List.of(period.last(), clock.today()));
  }

  /** Notes a figure that a day's business adds to a table. */
  void recorded(String table, LocalDate day, long value) {
    business.add(new BusinessFigure(table, day, value));
  }

  List<Long> business(String table, ReportPeriod period) {
    return business.stream()
        .filter(figure -> figure.table().equals(table) && period.contains(figure.day()))
        .map(BusinessFigure::value)
        .toList();
  }

  /** Returns everything noted, one review or action to a line. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    reviews.forEach((reference, review) -> lines.add(reference + ": " + review));
    actions.forEach(
        (key, action) -> lines.add(key.reference() + " " + key.action() + ": " + action));
    lines.add("No longer counted: " + setAside);
    return lines;
  }
}
