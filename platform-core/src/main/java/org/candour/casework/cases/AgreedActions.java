package org.candour.casework.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.request.Change;
import org.candour.casework.request.PartnershipData;
import org.candour.casework.request.Undone;
import org.candour.casework.store.actions.ActionRow;
import org.candour.criteria.Value;
import org.candour.engine.progress.Assessment;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.ActionAgreed;
import org.candour.journal.Happening.ActionAnswered;
import org.candour.journal.Happening.ActionChanged;
import org.candour.journal.Happening.ActionReported;
import org.candour.journal.Happening.ActionsReminded;
import org.candour.journal.Happening.Recommended;
import org.candour.journal.OnAction;
import org.candour.rule.Reason;

/** Maps recommendation and action commands to case events, and actions to projection rows. */
record AgreedActions(Change change, PartnershipData.Journal journal) {

  /** Returns the events for a command, or none if it is not about actions. */
  List<Happening> all(Command.OnCase command) {
    if (command instanceof Command.AgreeActions it) {
      return agreed(it);
    }
    if (command instanceof Command.ChangeAction it) {
      it.person().ifPresent(change::known);
      return List.of(
          new ActionChanged(
              it.action(),
              it.agency(),
              it.person(),
              it.by(),
              Map.of("reason", new Value.Text(it.reason()))));
    }
    if (command instanceof Command.RemindActions it) {
      return List.of(new ActionsReminded(it.actions()));
    }
    return command instanceof Command.AnswerAction it
        ? List.of(
            new ActionAnswered(
                it.action(),
                it.accepts(),
                it.text()
                    .<Map<String, Value>>map(
                        text -> Map.of(ActionReported.TEXT, new Value.Text(text)))
                    .orElse(Map.of())))
        : List.of();
  }

  private List<Happening> agreed(Command.AgreeActions it) {
    List<Happening> all = new ArrayList<>();
    Optional<String> recommendation =
        it.recommends()
            .map(text -> "recommendation-" + next(Recommended.class))
            .or(it::recommendation);
    it.recommends()
        .ifPresent(
            text ->
                all.add(
                    new Recommended(
                        recommendation.orElseThrow(),
                        it.review(),
                        it.step(),
                        Map.of(Recommended.TEXT, new Value.Text(text)))));
    long number = next(ActionAgreed.class);
    for (Command.AgreeActions.Agreed one : it.actions()) {
      one.person().ifPresent(change::known);
      all.add(
          new ActionAgreed(
              "action-" + number++,
              it.review(),
              it.step(),
              recommendation,
              one.agency(),
              one.person(),
              one.by(),
              Map.of(ActionAgreed.TEXT, new Value.Text(one.what()))));
    }
    if (all.isEmpty()) {
      throw new Undone(
          new Outcome.Refused<>(
              List.of(Reason.input("actions", "Write a recommendation or an action."))));
    }
    return all;
  }

  /** Returns the next number. Withdrawn items keep their numbers. */
  private long next(Class<? extends Happening> kind) {
    return journal.entries().stream().filter(entry -> kind.isInstance(entry.what())).count() + 1;
  }

  /** Returns whether an entry may affect the action projection of its case. */
  static boolean isAbout(Entry entry) {
    return entry.what() instanceof OnAction
        || entry.what() instanceof Happening.Corrected
        || entry.what() instanceof Happening.CaseSetAside;
  }

  /** Returns the projection rows for all actions of a case. */
  static List<ActionRow> rows(String caseId, Assessment after) {
    return after.plan().actions().stream()
        .map(
            one ->
                new ActionRow(
                    caseId,
                    one.action(),
                    after.review(one.review()).map(review -> review.type().id()).orElse(""),
                    one.agency(),
                    one.person(),
                    one.by(),
                    one.state()))
        .toList();
  }
}
