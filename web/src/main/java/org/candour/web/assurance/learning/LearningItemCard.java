package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.EarlierLearning;
import org.candour.application.assurance.learning.LearningItem;
import org.candour.application.common.request.Caller;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.learning.Themes;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.form.CheckboxOptions;

/**
 * View model of a finding or recommendation. Absent texts and URLs are empty.
 *
 * @param wording the words that it shares with what was searched for
 * @param repeats how many identical items it stands for
 * @param noAction what to say if nothing is recorded as done about it
 */
public record LearningItemCard(
    String kind,
    String colour,
    List<String> marks,
    String source,
    String href,
    String date,
    String text,
    List<Link> themes,
    String wording,
    int repeats,
    List<String> responses,
    List<Action> actions,
    String noAction) {
  private static final int MAX_WORDS = 12;

  /** An action, with whether it worked. */
  public record Action(
      String text, String progress, String effect, String colour, String evidence) {}

  static LearningItemCard of(EarlierLearning.Match match, Caller caller, Themes themes) {
    LearningItem item = match.item();
    return of(
        item,
        caller,
        themes,
        match.words(),
        match.repeats(),
        item.source()
            .map(source -> source.type() + " " + source.reference())
            .orElse("Shared with the partnership"),
        item.source()
            .filter(source -> !source.imported())
            .map(source -> LearningUrls.tab(caller, source.reference()))
            .orElse(""));
  }

  /** Builds the card for the item's own case, which it need not name. */
  static LearningItemCard inItsCase(LearningItem item, Caller caller, Themes themes) {
    return of(item, caller, themes, List.of(), 0, "", "");
  }

  private static LearningItemCard of(
      LearningItem item,
      Caller caller,
      Themes themes,
      List<String> words,
      int repeats,
      String source,
      String href) {
    List<String> marks = new ArrayList<>();
    if (item.repeated()) {
      marks.add("Repeated");
    }
    if (item.shared() && item.source().isPresent()) {
      marks.add("Shared");
    }
    if (item.source().filter(LearningItem.Source::imported).isPresent()) {
      marks.add("Imported");
    }
    boolean unanswered =
        item.source().isPresent()
            && !item.goodPractice()
            && item.actions().isEmpty()
            && item.responses().isEmpty();
    return new LearningItemCard(
        kind(item),
        colour(item),
        marks,
        source,
        href,
        LondonTime.format(item.day()),
        item.text(),
        item.themes().stream()
            .map(
                id ->
                    Link.to(CheckboxOptions.label(themes.get(id)), LearningUrls.theme(caller, id)))
            .toList(),
        words.stream().limit(MAX_WORDS).collect(Collectors.joining(", ")),
        repeats,
        item.responses(),
        item.actions().stream().map(LearningItemCard::action).toList(),
        unanswered ? "No action is linked to this." : "");
  }

  private static Action action(LearningItem.Action action) {
    return new Action(
        action.text(),
        Stream.of(action.owner(), action.status(), action.progress())
            .filter(part -> !part.isEmpty())
            .map(Sentence::withFullStop)
            .collect(Collectors.joining(" ")),
        action
            .effect()
            .map(ActionPlanEvent.ImpactChecked.Result::label)
            .orElse("Impact not checked"),
        action
            .effect()
            .map(
                result ->
                    switch (result) {
                      case IMPROVED -> "green";
                      case UNCHANGED -> "yellow";
                      case TOO_EARLY -> "grey";
                    })
            .orElse("grey"),
        action.evidence());
  }

  private static String kind(LearningItem item) {
    if (item.recommendation()) {
      return "Recommendation";
    }
    return item.goodPractice() ? "Good practice" : "Finding";
  }

  private static String colour(LearningItem item) {
    if (item.recommendation()) {
      return "purple";
    }
    return item.goodPractice() ? "green" : "blue";
  }
}
