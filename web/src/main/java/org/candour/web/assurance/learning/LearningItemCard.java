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
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Sentence;
import org.candour.web.cases.CaseDates;
import org.candour.web.common.Link;
import org.candour.web.common.form.CheckboxOptions;

/**
 * View model of a finding or recommendation. Absent texts and URLs are empty.
 *
 * @param wording the words that it shares with what was searched for
 * @param repeats how many identical items it stands for
 * @param actionNote says that it has no action, or where its other actions are listed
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
    String actionNote) {
  private static final int MAX_WORDS = 12;

  /** An action, with whether it worked. The effect is empty while there is nothing to check. */
  public record Action(
      String text, String progress, String effect, String colour, String evidence) {}

  /**
   * Builds the cards of one list. A finding leaves out any action that a recommendation in the list
   * shows.
   */
  static List<LearningItemCard> listOf(
      List<EarlierLearning.Match> matches, Caller caller, Themes themes) {
    List<LearningItem> items = matches.stream().map(EarlierLearning.Match::item).toList();
    return matches.stream()
        .map(match -> of(match, ownActions(match.item(), items), caller, themes))
        .toList();
  }

  private static List<LearningItem.Action> ownActions(
      LearningItem item, List<LearningItem> listed) {
    if (item.recommendation()) {
      return item.actions();
    }
    List<LearningItem.Action> recommended =
        listed.stream()
            .filter(other -> other.recommendation() && other.source().equals(item.source()))
            .flatMap(other -> other.actions().stream())
            .toList();
    return item.actions().stream().filter(action -> !recommended.contains(action)).toList();
  }

  static LearningItemCard of(EarlierLearning.Match match, Caller caller, Themes themes) {
    return of(match, match.item().actions(), caller, themes);
  }

  private static LearningItemCard of(
      EarlierLearning.Match match,
      List<LearningItem.Action> actions,
      Caller caller,
      Themes themes) {
    LearningItem item = match.item();
    return of(
        item,
        actions,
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
    return of(item, item.actions(), caller, themes, List.of(), 0, "", "");
  }

  private static LearningItemCard of(
      LearningItem item,
      List<LearningItem.Action> actions,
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
        CaseDates.brief(item.day()),
        item.text(),
        item.themes().stream()
            .map(
                id ->
                    Link.to(CheckboxOptions.label(themes.get(id)), LearningUrls.theme(caller, id)))
            .toList(),
        words.stream().limit(MAX_WORDS).collect(Collectors.joining(", ")),
        repeats,
        item.responses(),
        actions.stream().map(LearningItemCard::action).toList(),
        unanswered
            ? "No action is linked to this."
            : listedElsewhere(item.actions().size() - actions.size()));
  }

  private static String listedElsewhere(int actions) {
    return actions == 0
        ? ""
        : "This review’s recommendations on this page list "
            + Plural.count(actions, "action")
            + " for this finding.";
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
            .orElse(action.finished() ? "Impact not checked" : ""),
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
