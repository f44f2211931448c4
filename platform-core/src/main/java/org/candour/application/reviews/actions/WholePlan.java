package org.candour.application.reviews.actions;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.engine.assessment.ActionPlan;

/** A case's plan, with anything that is still only in imported history at its place in the file. */
public record WholePlan(
    Caller caller, ActionPlan plan, List<ActionView> live, Optional<PastReview> imported) {
  /**
   * A recommendation in its latest wording, with its actions.
   *
   * @param recorded empty if it is only in imported history
   */
  public record Part(
      String number,
      String text,
      Optional<ActionPlan.Recommendation> recorded,
      List<ListedAction> actions) {}

  public List<Part> parts() {
    List<String> recordedIds =
        plan.recommendations().stream().map(ActionPlan.Recommendation::recommendation).toList();
    List<String> ids = inOrder(recordedIds, items(PastItem.Kind.RECOMMENDATION).toList());
    List<Part> parts = new ArrayList<>();
    for (String id : ids.stream().map(this::latest).distinct().toList()) {
      Optional<ActionPlan.Recommendation> recorded = plan.recommendation(id);
      parts.add(
          new Part(
              ids.equals(recordedIds) ? plan.numberOf(id) : Integer.toString(parts.size() + 1),
              recorded
                  .map(made -> made.text().displayText())
                  .orElseGet(() -> item(id).orElseThrow().text()),
              recorded,
              actionsFor(Optional.of(id))));
    }
    return parts;
  }

  /** Returns the actions that answer no recommendation. */
  public List<ListedAction> otherActions() {
    return actionsFor(Optional.empty());
  }

  private List<ListedAction> actionsFor(Optional<String> recommendation) {
    Map<String, ListedAction> recorded = new LinkedHashMap<>();
    live.stream()
        .filter(view -> view.action().recommendation().equals(recommendation))
        .forEach(view -> recorded.put(view.action().action(), view));
    List<PastItem> inFile =
        items(PastItem.Kind.ACTION)
            .filter(action -> recommendationOf(action).equals(recommendation))
            .toList();
    return inOrder(List.copyOf(recorded.keySet()), inFile).stream()
        .map(
            id ->
                Optional.ofNullable(recorded.get(id))
                    .orElseGet(
                        () ->
                            new ImportedAction(
                                caller, imported.orElseThrow(), item(id).orElseThrow())))
        .toList();
  }

  private Optional<String> recommendationOf(PastItem action) {
    return item(action.parent())
        .filter(made -> made.tracked().isEmpty() || plan.recommendation(id(made)).isPresent())
        .map(made -> latest(id(made)));
  }

  private String latest(String id) {
    return plan.latestWording(id).map(ActionPlan.Recommendation::recommendation).orElse(id);
  }

  /**
   * Gives the file's items the places of those that were recorded. Any more follow the last of
   * them.
   */
  private static List<String> inOrder(List<String> recorded, List<PastItem> inFile) {
    List<String> ofFile =
        inFile.stream()
            .filter(item -> item.tracked().isEmpty() || recorded.contains(id(item)))
            .map(WholePlan::id)
            .toList();
    List<String> ids = new ArrayList<>(recorded);
    int placed = 0;
    int end = ids.size();
    for (int i = 0; i < recorded.size(); i++) {
      if (ofFile.contains(recorded.get(i))) {
        ids.set(i, ofFile.get(placed++));
        end = i + 1;
      }
    }
    ids.addAll(end, ofFile.subList(placed, ofFile.size()));
    return ids;
  }

  private static String id(PastItem item) {
    return item.tracked().map(PastItem.Tracked::action).orElse(item.id());
  }

  private Optional<PastItem> item(String id) {
    return imported.flatMap(review -> review.item(id));
  }

  /** Leaves out what went into an action log before the review became a case. */
  private Stream<PastItem> items(PastItem.Kind kind) {
    return imported.stream()
        .flatMap(
            review ->
                review.items(kind).stream()
                    .filter(
                        item ->
                            item.tracked().isEmpty()
                                || item.tracked()
                                    .map(PastItem.Tracked::in)
                                    .equals(review.continuedIn())));
  }
}
