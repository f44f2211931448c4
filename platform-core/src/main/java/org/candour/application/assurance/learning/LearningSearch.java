package org.candour.application.assurance.learning;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.ReadKind;
import org.candour.domain.learning.Themes;
import org.jspecify.annotations.Nullable;

/** Searches the findings and recommendations that the caller may see, for one request. */
final class LearningSearch {
  private static final int SHOWN = 5;

  private final RequestContext request;
  private final Themes themes;
  private final Set<String> logged = new HashSet<>();
  private @Nullable List<LearningItem> items;
  private @Nullable SimilarWording wording;

  LearningSearch(RequestContext request) {
    this.request = request;
    this.themes = request.data().history().themes(request.today());
  }

  Themes themes() {
    return themes;
  }

  /** Returns everything, newest first. */
  List<LearningItem> items() {
    if (items == null) {
      items = new LearningItemReader(request).all();
    }
    return items;
  }

  private SimilarWording wording() {
    if (wording == null) {
      wording = new SimilarWording(items().stream().map(LearningItem::text).toList());
    }
    return wording;
  }

  /** Returns the items with similar wording, most similar first. */
  List<LearningItem> similarTo(String text) {
    return wording().rank(text).stream().map(items()::get).toList();
  }

  /** Adds the words that each item shares with a text, and logs the access to its case. */
  List<EarlierLearning.Match> show(List<LearningItem> shown, String text) {
    shown.stream()
        .flatMap(item -> item.source().stream())
        .filter(source -> !source.imported())
        .map(LearningItem.Source::subject)
        .filter(logged::add)
        .forEach(caseId -> request.logAccess(ReadKind.SEARCH, caseId));
    return shown.stream()
        .map(
            item ->
                new EarlierLearning.Match(
                    item,
                    text.isBlank()
                        ? List.of()
                        : wording().sharedWords(text, items().indexOf(item))))
        .toList();
  }

  /** Returns what other reviews found or recommended up to a day. */
  EarlierLearning earlier(
      String text, List<String> wanted, LocalDate day, String caseId, String review) {
    Predicate<LearningItem> isEarlier =
        item -> !item.day().isAfter(day) && !item.isFrom(caseId, review);
    Predicate<LearningItem> sharesTheme =
        item ->
            wanted.stream()
                .anyMatch(theme -> themes.includes(item.themes(), themes.get(theme).comparedAs()));
    List<LearningItem> similar = similarTo(text).stream().filter(isEarlier).toList();
    List<LearningItem> sameTheme =
        Stream.concat(similar.stream(), items().stream().filter(isEarlier))
            .filter(sharesTheme)
            .distinct()
            .toList();
    List<EarlierLearning.Match> closest = showDistinct(sameTheme, text);
    List<List<?>> shown = closest.stream().<List<?>>map(match -> content(match.item())).toList();
    return new EarlierLearning(
        closest,
        sameTheme.size(),
        showDistinct(
            similar.stream().filter(item -> !shown.contains(content(item))).toList(), text));
  }

  /** Shows the first few items, each standing for any later ones that say the same. */
  private List<EarlierLearning.Match> showDistinct(List<LearningItem> ranked, String text) {
    Map<List<?>, List<LearningItem>> groups = new LinkedHashMap<>();
    ranked.forEach(
        item -> groups.computeIfAbsent(content(item), key -> new ArrayList<>()).add(item));
    return groups.values().stream()
        .limit(SHOWN)
        .flatMap(
            same ->
                show(same.subList(0, 1), text).stream()
                    .map(
                        match ->
                            new EarlierLearning.Match(
                                match.item(), match.words(), same.size() - 1)))
        .toList();
  }

  /** Returns what an item says, what was done about it and whether that worked. */
  private static List<?> content(LearningItem item) {
    return List.of(
        item.recommendation(),
        item.goodPractice(),
        item.text(),
        item.responses(),
        item.actions().stream().map(action -> List.of(action.text(), action.effect())).toList());
  }
}
