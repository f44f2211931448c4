package org.candour.application.reviews.documents;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.candour.application.common.command.CommentCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.Caller;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.rule.Reason;

/**
 * Turns a command on a draft into its events.
 *
 * @param checkingAgency the caller's agency that was asked to check a version, if any
 */
public record CommentEventMapper(
    Caller caller, Function<Integer, Optional<String>> checkingAgency) {
  public List<JournalEvent> eventsFor(CommentCommand command) {
    if (!(command instanceof CommentCommand.SendFactCheck send)) {
      return List.of(eventFor(command));
    }
    requireAny(send.agencies());
    Map<String, Value> answers = new HashMap<>();
    put(answers, CommentEvent.DraftCirculated.MESSAGE, send.message());
    return send.agencies().stream()
        .<JournalEvent>map(
            agency ->
                new CommentEvent.DraftSentToAgency(
                    send.review(), send.document(), send.version(), agency, send.closes(), answers))
        .toList();
  }

  private static void requireAny(List<String> agencies) {
    if (agencies.isEmpty()) {
      throw RollbackException.refused(
          Reason.input("agencies", "Select the agencies that should check the draft."));
    }
  }

  private JournalEvent eventFor(CommentCommand command) {
    Map<String, Value> answers = new HashMap<>();
    if (command instanceof CommentCommand.CirculateDraft circulate) {
      put(answers, CommentEvent.DraftCirculated.MESSAGE, circulate.message());
      return new CommentEvent.DraftCirculated(
          command.review(),
          command.document(),
          circulate.version(),
          Set.copyOf(circulate.bodies()),
          circulate.closes(),
          answers);
    }
    if (command instanceof CommentCommand.CommentOnDraft comment) {
      put(answers, CommentEvent.DraftCommented.WHERE, comment.where());
      put(answers, CommentEvent.DraftCommented.TEXT, comment.text());
      return new CommentEvent.DraftCommented(
          command.review(),
          command.document(),
          comment.version(),
          comment.agency().or(() -> checkingAgency.apply(comment.version())).or(this::ownAgency),
          comment.nothing(),
          answers);
    }
    if (command instanceof CommentCommand.ProposeFactCheck propose) {
      requireAny(propose.agencies());
      put(answers, CommentEvent.DraftCirculated.MESSAGE, propose.message());
      return new CommentEvent.FactCheckProposed(
          command.review(),
          command.document(),
          propose.version(),
          Set.copyOf(propose.agencies()),
          propose.closes(),
          answers);
    }
    if (command instanceof CommentCommand.DeclineFactCheck decline) {
      put(answers, CommentEvent.FactCheckDeclined.REASON, decline.reason());
      return new CommentEvent.FactCheckDeclined(command.review(), command.document(), answers);
    }
    CommentCommand.AnswerComment answer = (CommentCommand.AnswerComment) command;
    put(answers, CommentEvent.CommentAnswered.REPLY, answer.reply());
    return new CommentEvent.CommentAnswered(
        command.review(), command.document(), answer.comment(), answer.accepted(), answers);
  }

  private Optional<String> ownAgency() {
    return caller.inBusinessUnit() || caller.scrutineer()
        ? Optional.empty()
        : caller.agencies().stream().filter(caller.framework()::knowsAgency).sorted().findFirst();
  }

  private static void put(Map<String, Value> answers, String key, String typed) {
    String text = TextInput.strip(typed.replace("\r\n", "\n"));
    if (!text.isEmpty()) {
      answers.put(key, new Value.Text(text));
    }
  }
}
