package org.candour.api.reviews.commission;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.api.common.json.JsonAnswerParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.application.common.command.CommissionCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.CommissionEvent.CostKind;

/** Parses commands on a review's reviewer and costs. The {@code do} field selects the command. */
public final class CommissionCommandParser {
  private static final Map<String, Kind> KINDS = WireCodes.all(Kind.class);
  private static final Map<String, CostKind> COST_KINDS = WireCodes.all(CostKind.class);

  private enum Kind {
    RECORD_CANDIDATE,
    APPOINT_REVIEWER,
    INVITE_REVIEWER,
    REMOVE_REVIEWER,
    RECORD_COST,
    ASK_REVIEWER,
    REPLY_AS_REVIEWER
  }

  private CommissionCommandParser() {}

  /** Returns the values of {@code do} that it reads. */
  public static Set<String> names() {
    return KINDS.keySet();
  }

  /**
   * Parses a command, collecting errors in the request.
   *
   * @param handOver whether an invitation link is returned instead of being emailed
   */
  public static CommissionCommand read(
      JsonRequest json, JsonAnswerParser answers, boolean handOver) {
    String review = json.text("review");
    return switch (json.oneOf("do", KINDS, Kind.ASK_REVIEWER)) {
      case RECORD_CANDIDATE ->
          new CommissionCommand.RecordCandidate(
              review,
              json.text("name"),
              json.optionalText("address"),
              pence(json, "quote"),
              json.optionalNarrative("notes"),
              json.optionalText("answer"),
              answers.parseAll(json, "answers"));
      case APPOINT_REVIEWER ->
          new CommissionCommand.AppointReviewer(
              review,
              json.sequenceNumber("candidate"),
              json.optionalText("address"),
              json.optionalNarrative("reason"),
              answers.parseAll(json, "answers"),
              handOver);
      case INVITE_REVIEWER ->
          new CommissionCommand.InviteReviewer(
              review, json.text("name"), json.text("address"), handOver);
      case REMOVE_REVIEWER ->
          new CommissionCommand.RemoveReviewer(
              review, json.text("appointment"), json.narrative("reason"));
      case RECORD_COST ->
          new CommissionCommand.RecordCost(
              review,
              json.oneOf("kind", COST_KINDS, CostKind.INVOICE),
              pence(json, "amount"),
              json.optionalSequenceNumber("commitment"),
              json.optionalText("description"));
      case ASK_REVIEWER ->
          new CommissionCommand.AskReviewer(
              review, json.narrative("text"), json.optionalDay("replyBy"));
      case REPLY_AS_REVIEWER ->
          new CommissionCommand.ReplyAsReviewer(
              review, json.sequenceNumber("request"), json.narrative("text"));
    };
  }

  private static long pence(JsonRequest json, String name) {
    String text = json.text(name);
    Optional<Value.Money> amount = Value.Money.parse(text);
    if (amount.isEmpty() && !text.isEmpty()) {
      json.addError(
          name,
          FieldKind.MONEY.describeRequirement(List.of()) + ".",
          "Record a refund as a credit.");
    }
    return amount.map(Value.Money::pence).orElse(0L);
  }
}
