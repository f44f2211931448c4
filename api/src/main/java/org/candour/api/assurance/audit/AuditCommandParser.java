package org.candour.api.assurance.audit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.AuditCommand;
import org.candour.domain.pathway.AuditQuestion;
import org.candour.engine.audit.AuditSubject;

/** Parses a command on an audit, selected by {@code do}. */
public final class AuditCommandParser {
  private static final Map<String, Action> ACTIONS = WireCodes.all(Action.class);
  private static final Map<String, AuditQuestion.Kind> KINDS =
      WireCodes.all(AuditQuestion.Kind.class);

  private enum Action {
    SET_AUDIT_QUESTIONS,
    COPY_AUDIT_QUESTIONS,
    RECORD_AUDIT_SUBJECT,
    REMOVE_AUDIT_SUBJECT,
    SAVE_AUDIT_FORM,
    SEND_AUDIT_FORM,
    MODERATE_AUDIT_FORM,
    RAISE_AUDIT_CONCERN,
    UPDATE_AUDIT_CONCERN
  }

  private AuditCommandParser() {}

  public static Set<String> names() {
    return ACTIONS.keySet();
  }

  public static AuditCommand read(JsonRequest json) {
    Action action = json.oneOf("do", ACTIONS, Action.SAVE_AUDIT_FORM);
    return switch (action) {
      case SET_AUDIT_QUESTIONS ->
          new AuditCommand.SetAuditQuestions(
              json.objects(
                  "questions",
                  question ->
                      new AuditCommand.Asked(
                          question.optionalText("id"),
                          question.narrative("text"),
                          question.oneOf("kind", KINDS, AuditQuestion.Kind.OPEN))),
              List.copyOf(json.texts("grades")));
      case COPY_AUDIT_QUESTIONS -> new AuditCommand.CopyAuditQuestions(json.text("from"));
      case RECORD_AUDIT_SUBJECT ->
          new AuditCommand.RecordAuditSubject(
              json.optionalText("subject"),
              json.text("name"),
              json.optionalDay("born"),
              json.optionalText("number").orElse(""));
      case REMOVE_AUDIT_SUBJECT -> new AuditCommand.RemoveAuditSubject(json.text("subject"));
      case SAVE_AUDIT_FORM, SEND_AUDIT_FORM ->
          new AuditCommand.AnswerAudit(
              json.text("agency"),
              subject(json),
              answers(json),
              json.flag("restUnavailable"),
              action == Action.SEND_AUDIT_FORM,
              json.flag("negativesConfirmed"));
      case MODERATE_AUDIT_FORM ->
          new AuditCommand.ModerateAudit(json.text("agency"), answers(json));
      case RAISE_AUDIT_CONCERN ->
          new AuditCommand.RaiseAuditConcern(
              json.text("agency"),
              subject(json),
              json.narrative("text"),
              json.optionalText("sharedWith").orElse(""),
              json.optionalDay("sharedOn"));
      case UPDATE_AUDIT_CONCERN ->
          new AuditCommand.UpdateAuditConcern(
              json.sequenceNumber("concern"),
              json.optionalText("sharedWith").orElse(""),
              json.optionalDay("sharedOn"),
              json.optionalNarrative("action").orElse(""));
    };
  }

  private static String subject(JsonRequest json) {
    return json.optionalText("subject").orElse(AuditSubject.SELF);
  }

  /** Each answer replaces the whole of the earlier one, so a part that is left out is cleared. */
  private static List<AuditCommand.Given> answers(JsonRequest json) {
    return json.objects(
        "answers",
        answer ->
            new AuditCommand.Given(
                answer.text("question"),
                part(answer, "answer"),
                part(answer, "evidence"),
                part(answer, "improvement")));
  }

  private static Optional<String> part(JsonRequest answer, String name) {
    return Optional.of(answer.optionalNarrative(name).orElse(""));
  }
}
