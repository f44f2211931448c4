package org.candour.application.cases;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionAnswered;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.journal.ActionPlanEvent.ActionsReminded;
import org.candour.domain.journal.ActionPlanEvent.Recommended;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.PlanProposals;

/** Maps recommendation and action commands to case events. */
record ActionEventMapper(CommandContext context, PartnershipData.StoredJournal journal) {

  List<JournalEvent> eventsFor(ActionCommand command) {
    if (command instanceof ActionCommand.AgreeActions agreeActions) {
      return agreed(agreeActions);
    }
    if (command instanceof ActionCommand.ChangeAction changeAction) {
      changeAction.person().ifPresent(context::requireKnownPerson);
      return List.of(
          new ActionChanged(
              changeAction.action(),
              changeAction.agency(),
              changeAction.person(),
              changeAction.dueOn(),
              changeAction.reason().isBlank()
                  ? Map.of()
                  : Map.of(ActionChanged.REASON, new Value.Text(changeAction.reason()))));
    }
    if (command instanceof ActionCommand.DeclineActionTime decline) {
      return List.of(
          new ActionPlanEvent.ActionTimeDeclined(
              decline.action(), text(ActionChanged.REASON, decline.reason())));
    }
    if (command instanceof ActionCommand.RemindActions remindActions) {
      return List.of(new ActionsReminded(remindActions.actions()));
    }
    if (command instanceof ActionCommand.AnswerAction answerAction) {
      return List.of(
          new ActionAnswered(
              answerAction.action(),
              answerAction.accepts(),
              answerAction
                  .text()
                  .<Map<String, Value>>map(
                      text -> Map.of(ActionReported.TEXT, new Value.Text(text)))
                  .orElse(Map.of())));
    }
    if (command instanceof ActionCommand.AnswerRecommendation answer) {
      Map<String, Value> answers = new HashMap<>();
      answer
          .reason()
          .ifPresent(
              reason ->
                  answers.putAll(text(ActionPlanEvent.RecommendationAnswered.REASON, reason)));
      if (answer.reworded()) {
        answers.put(ActionPlanEvent.RecommendationAnswered.REWORDED, new Value.YesNo(true));
      }
      return List.of(
          new ActionPlanEvent.RecommendationAnswered(
              answer.recommendation(), answer.response(), answer.supersededBy(), answers));
    }
    if (command instanceof ActionCommand.SetMeasure set) {
      return List.of(
          new ActionPlanEvent.MeasureSet(set.action(), text(ActionAgreed.MEASURE, set.measure())));
    }
    if (command instanceof ActionCommand.BookImpactCheck book) {
      return List.of(
          new ActionPlanEvent.ImpactCheckBooked(
              book.action(),
              book.on(),
              text(ActionPlanEvent.ImpactCheckBooked.METHOD, book.method())));
    }
    if (command instanceof ActionCommand.RecordImpact check) {
      return List.of(
          new ActionPlanEvent.ImpactChecked(
              check.action(),
              check.result(),
              check.next(),
              text(ActionPlanEvent.ImpactChecked.EVIDENCE, check.evidence())));
    }
    throw new IllegalArgumentException("No events for " + command.getClass());
  }

  private static Map<String, Value> text(String key, String text) {
    return Map.of(key, new Value.Text(text));
  }

  private List<JournalEvent> agreed(ActionCommand.AgreeActions agreeActions) {
    List<JournalEvent> all = new ArrayList<>();
    Optional<String> recommendation =
        agreeActions
            .recommends()
            .map(text -> "recommendation-" + nextNumber(Recommended.class))
            .or(
                () ->
                    agreeActions
                        .recommendation()
                        .map(PlanProposals.in(journal.entries())::currentId));
    Map<String, Value> parts = new HashMap<>();
    agreeActions.recommends().ifPresent(text -> parts.putAll(text(Recommended.TEXT, text)));
    agreeActions.how().ifPresent(how -> parts.putAll(text(Recommended.HOW, how)));
    agreeActions
        .recommends()
        .ifPresent(
            text ->
                all.add(
                    new Recommended(
                        recommendation.orElseThrow(),
                        agreeActions.review(),
                        agreeActions.step(),
                        parts)));
    long number = nextNumber(ActionAgreed.class);
    for (ActionCommand.AgreeActions.Agreed agreed : agreeActions.actions()) {
      agreed.person().ifPresent(context::requireKnownPerson);
      Map<String, Value> answers = answersOf(agreed);
      if (agreeActions.recommends().isEmpty()) {
        answers.putAll(parts);
      }

      all.add(
          new ActionAgreed(
              "action-" + number++,
              agreeActions.review(),
              agreeActions.step(),
              recommendation,
              agreed.agency(),
              agreed.person(),
              agreed.dueOn(),
              answers));
    }
    if (all.isEmpty()) {
      throw RollbackException.refused(
          parts.isEmpty()
              ? Reason.input("actions", "Enter a recommendation or an action.")
              : Reason.input("recommends", "Enter the recommendation."));
    }
    return all;
  }

  static Map<String, Value> answersOf(ActionCommand.AgreeActions.Agreed agreed) {
    Map<String, Value> answers = new HashMap<>(text(ActionAgreed.TEXT, agreed.what()));
    agreed.measure().ifPresent(measure -> answers.putAll(text(ActionAgreed.MEASURE, measure)));
    agreed.type().ifPresent(type -> answers.put(ActionAgreed.TYPE, new Value.Choice(type)));
    return answers;
  }

  /** Returns the next number. Withdrawn items keep their numbers. */
  private long nextNumber(Class<? extends JournalEvent> kind) {
    return journal.entries().stream().filter(entry -> kind.isInstance(entry.event())).count() + 1;
  }
}
