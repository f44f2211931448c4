package org.candour.api.assurance.learning;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningItem;

/** A finding or recommendation, with what was done about it. */
public record LearningItemResponse(
    String id,
    boolean recommendation,
    String text,
    LocalDate day,
    List<String> themes,
    boolean goodPractice,
    boolean repeated,
    boolean shared,
    boolean imported,
    Optional<String> reference,
    Optional<String> reviewType,
    List<String> sharedWords,
    int identical,
    List<String> responses,
    List<LearningItem.Action> actions) {

  static LearningItemResponse of(LearningItem item) {
    return of(new EarlierLearning.Match(item, List.of()));
  }

  static List<LearningItemResponse> of(List<EarlierLearning.Match> matches) {
    return matches.stream().map(LearningItemResponse::of).toList();
  }

  private static LearningItemResponse of(EarlierLearning.Match match) {
    LearningItem item = match.item();
    return new LearningItemResponse(
        item.id(),
        item.recommendation(),
        item.text(),
        item.day(),
        item.themes(),
        item.goodPractice(),
        item.repeated(),
        item.shared(),
        item.source().filter(LearningItem.Source::imported).isPresent(),
        item.source().map(LearningItem.Source::reference),
        item.source().map(LearningItem.Source::type),
        match.words(),
        match.repeats(),
        item.responses(),
        item.actions());
  }
}
