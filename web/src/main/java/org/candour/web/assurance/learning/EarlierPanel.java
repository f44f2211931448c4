package org.candour.web.assurance.learning;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.common.request.Caller;
import org.candour.domain.learning.Themes;

/** View model of the earlier findings and recommendations that are shown beside a new one. */
public record EarlierPanel(
    String summary, String sameThemeHeading, List<LearningItemCard> sameTheme) {
  /**
   * What an action plan shows under one recommendation.
   *
   * @param themesHref where to confirm its themes; empty if the reader cannot
   */
  public record OfRecommendation(String themes, String themesHref, EarlierPanel earlier) {}

  static EarlierPanel of(EarlierLearning earlier, Caller caller, Themes themes) {
    int shown = earlier.sameTheme().stream().mapToInt(match -> 1 + match.repeats()).sum();
    return new EarlierPanel(
        "Earlier learning: " + earlier.sameThemeTotal() + " with the same theme",
        "Same theme"
            + (earlier.sameThemeTotal() > shown
                ? ": the closest " + shown + " of " + earlier.sameThemeTotal()
                : ""),
        LearningItemCard.listOf(earlier.sameTheme(), caller, themes));
  }

  /** Returns the panel of each recommendation of a case, by the recommendation's id. */
  public static Map<String, OfRecommendation> ofRecommendations(CaseLearning learning) {
    Caller caller = learning.caseView().caller();
    Map<String, OfRecommendation> panels = new HashMap<>();
    for (CaseLearning.OfReview review : learning.reviews()) {
      review.entries().stream()
          .filter(entry -> entry.item().recommendation())
          .forEach(
              entry ->
                  panels.put(
                      entry.item().id(),
                      new OfRecommendation(
                          String.join("; ", learning.themes().names(entry.item().themes())),
                          review.canRecord()
                              ? LearningUrls.form(
                                  caller,
                                  learning.caseView().reference(),
                                  review.id(),
                                  RecommendationThemesForm.NAME,
                                  entry.item().id())
                              : "",
                          of(entry.earlier(), caller, learning.themes()))));
    }
    return panels;
  }

  public boolean isEmpty() {
    return sameTheme.isEmpty();
  }
}
