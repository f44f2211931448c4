package org.candour.api.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.json.JsonAnswerParser;
import org.candour.api.json.JsonRequest;
import org.candour.api.json.WireCodes;
import org.candour.api.view.ErasureCommandParser;
import org.candour.api.view.FrameworkAnswerParsers;
import org.candour.application.command.AgencyCommand;
import org.candour.application.command.CaseCommand;
import org.candour.application.command.CorrectionCommand;
import org.candour.application.command.DecisionCommand;
import org.candour.application.command.ProgressCommand;
import org.candour.application.command.ReferralCommand;
import org.candour.application.command.ReviewCommand;
import org.candour.application.command.ScrutinyCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered;
import org.candour.domain.journal.DecisionEvent.Agreed;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;

/** Parses requests for case commands. The {@code do} field selects the command. */
public final class CaseCommandParser {
  private static final Map<String, BiFunction<JsonRequest, Framework, CaseCommand>> PARSERS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("open-review", CaseCommandParser::openReview),
              Map.entry("record-facts", CaseCommandParser::recordFacts),
              Map.entry("name-agencies", CaseCommandParser::nameAgencies),
              Map.entry("ask-agencies", CaseCommandParser::askAgencies),
              Map.entry("remind-agencies", CaseCommandParser::remindAgencies),
              Map.entry("send-notice", CaseCommandParser::sendNotice),
              Map.entry("agree-actions", ActionCommandParser::agree),
              Map.entry("change-action", ActionCommandParser::change),
              Map.entry("answer-action", ActionCommandParser::answer),
              Map.entry("remind-actions", ActionCommandParser::remind),
              Map.entry("do-step", CaseCommandParser::doStep),
              Map.entry("plan-day", CaseCommandParser::planDay),
              Map.entry("decide", CaseCommandParser::decide),
              Map.entry("endorse", CaseCommandParser::endorse),
              Map.entry("extend", CaseCommandParser::extend),
              Map.entry("raise-disagreement", CaseCommandParser::raise),
              Map.entry("escalate-disagreement", CaseCommandParser::escalate),
              Map.entry("settle-disagreement", CaseCommandParser::settle),
              Map.entry("add-relative", (form, framework) -> FamilyCommandParser.add(form)),
              Map.entry(
                  "change-family-member", (form, framework) -> FamilyCommandParser.change(form)),
              Map.entry("remove-relative", (form, framework) -> FamilyCommandParser.remove(form)),
              Map.entry("note-scrutiny", CaseCommandParser::note),
              Map.entry("answer-challenge", CaseCommandParser::answerChallenge),
              Map.entry("agree", CaseCommandParser::agree),
              Map.entry("answer-record", CaseCommandParser::answerRecord),
              Map.entry("set-aside", CaseCommandParser::setAside),
              Map.entry("correct", CaseCommandParser::correct),
              Map.entry("erase", (form, framework) -> ErasureCommandParser.read(form))));

  private static final Map<String, Note> NOTES = WireCodes.all(Note.class);
  private static final Map<String, Agreed.Act> ACTS = WireCodes.all(Agreed.Act.class);
  private static final Map<String, RecordAnswered.Answer> RECORD_ANSWERS =
      WireCodes.all(RecordAnswered.Answer.class);

  private CaseCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static CaseCommand read(JsonRequest form, Framework framework) {
    return form.oneOf("do", PARSERS, CaseCommandParser::placeholder).apply(form, framework);
  }

  /** Parses the referral that opens a case. */
  public static ReferralCommand.Refer referral(JsonRequest form, Framework framework) {
    return new ReferralCommand.Refer(
        form.text("type"),
        form.text("agency"),
        FrameworkAnswerParsers.facts(framework).parseAll(form, "facts"),
        answers(form, framework),
        FamilyCommandParser.referred(form));
  }

  private static CaseCommand placeholder(JsonRequest form, Framework framework) {
    form.ignoreUnknownFields();
    return new ReviewCommand.RecordFacts(Map.of());
  }

  private static CaseCommand openReview(JsonRequest form, Framework framework) {
    return new ReviewCommand.OpenReview(
        form.text("type"),
        form.text("agency"),
        FrameworkAnswerParsers.facts(framework).parseAll(form, "facts"),
        answers(form, framework));
  }

  private static CaseCommand recordFacts(JsonRequest form, Framework framework) {
    Map<String, Value> facts = FrameworkAnswerParsers.facts(framework).parseAll(form, "facts");
    if (facts.isEmpty()) {
      form.addError("facts", "is missing or empty.", "Send at least one fact.");
    }
    return new ReviewCommand.RecordFacts(facts);
  }

  private static CaseCommand nameAgencies(JsonRequest form, Framework framework) {
    Set<String> agencies = form.texts("agencies");
    if (agencies.isEmpty()) {
      form.addError("agencies", "is missing or empty.", "Send at least one agency.");
    }
    return new AgencyCommand.NameAgencies(form.text("review"), agencies);
  }

  private static CaseCommand askAgencies(JsonRequest form, Framework framework) {
    Map<String, PersonId> contacts = new TreeMap<>();
    form.objects(
            "contacts",
            jsonRequest -> Map.entry(jsonRequest.text("agency"), jsonRequest.person("person")))
        .forEach(contact -> contacts.put(contact.getKey(), contact.getValue()));
    Map<String, LocalDate> days = new TreeMap<>();
    form.objects(
            "days", jsonRequest -> Map.entry(jsonRequest.text("agency"), jsonRequest.day("until")))
        .forEach(deadline -> days.put(deadline.getKey(), deadline.getValue()));
    return new AgencyCommand.AskAgencies(
        form.text("review"),
        form.text("step"),
        form.texts("agencies"),
        contacts,
        form.optionalNarrative("words"),
        days);
  }

  private static CaseCommand remindAgencies(JsonRequest form, Framework framework) {
    return new AgencyCommand.RemindAgencies(
        form.text("review"), form.text("step"), form.texts("agencies"));
  }

  private static CaseCommand doStep(JsonRequest form, Framework framework) {
    String step = form.text("step");
    return new ProgressCommand.DoStep(
        reviewOrCase(form, framework, step),
        step,
        form.optionalText("agency"),
        form.optionalText("answer"),
        answers(form, framework));
  }

  /**
   * A duty of the case itself belongs to no review. A client may still name one for a duty that was
   * a step of a review in an earlier version. That is unambiguous, because no step of a review may
   * share its id with a duty of the case.
   */
  private static String reviewOrCase(JsonRequest form, Framework framework, String step) {
    boolean caseDuty = framework.ofCase().flatMap(duties -> duties.step(step)).isPresent();
    return form.optionalText("review").filter(review -> !caseDuty).orElse(ReviewType.OF_CASE);
  }

  private static CaseCommand sendNotice(JsonRequest form, Framework framework) {
    String step = form.text("step");
    return new ProgressCommand.SendNotice(reviewOrCase(form, framework, step), step);
  }

  private static CaseCommand planDay(JsonRequest form, Framework framework) {
    String step = form.text("step");
    return new ProgressCommand.PlanDay(reviewOrCase(form, framework, step), step, form.when("on"));
  }

  private static CaseCommand decide(JsonRequest form, Framework framework) {
    return new DecisionCommand.Decide(
        form.text("review"), form.text("step"), form.text("option"), answers(form, framework));
  }

  private static CaseCommand endorse(JsonRequest form, Framework framework) {
    return new DecisionCommand.Endorse(
        form.text("review"), form.text("step"), form.text("outcome"), answers(form, framework));
  }

  private static CaseCommand extend(JsonRequest form, Framework framework) {
    String step = form.text("step");
    return new ProgressCommand.Extend(
        reviewOrCase(form, framework, step),
        step,
        form.text("rule"),
        form.day("until"),
        form.narrative("reason"));
  }

  private static CaseCommand raise(JsonRequest form, Framework framework) {
    return new DecisionCommand.RaiseDisagreement(
        form.text("review"), form.text("step"), form.narrative("reason"));
  }

  private static CaseCommand escalate(JsonRequest form, Framework framework) {
    return new DecisionCommand.EscalateDisagreement(
        form.text("review"), form.text("step"), form.number("rung"), form.narrative("reason"));
  }

  private static CaseCommand settle(JsonRequest form, Framework framework) {
    return new DecisionCommand.SettleDisagreement(
        form.text("review"), form.text("step"), form.text("option"), answers(form, framework));
  }

  private static CaseCommand note(JsonRequest form, Framework framework) {
    return new ScrutinyCommand.NoteScrutiny(
        form.oneOf("note", NOTES, Note.OBSERVATION), form.narrative("text"));
  }

  private static CaseCommand answerChallenge(JsonRequest form, Framework framework) {
    return new ScrutinyCommand.AnswerChallenge(
        form.sequenceNumber("place"), form.narrative("text"));
  }

  private static CaseCommand agree(JsonRequest form, Framework framework) {
    String step = form.text("step");
    return new DecisionCommand.Agree(
        reviewOrCase(form, framework, step),
        step,
        form.oneOf("act", ACTS, Agreed.Act.ENDORSE),
        form.text("to"),
        form.optionalDay("until"),
        form.optionalNarrative("reason"),
        answers(form, framework));
  }

  private static CaseCommand answerRecord(JsonRequest form, Framework framework) {
    return new CorrectionCommand.AnswerRecord(
        form.sequenceNumber("place"),
        form.oneOf("answer", RECORD_ANSWERS, RecordAnswered.Answer.RIGHT),
        form.optionalNarrative("text"));
  }

  private static CaseCommand setAside(JsonRequest form, Framework framework) {
    return new ReviewCommand.SetAside(form.optionalText("instead"), form.narrative("reason"));
  }

  private static CaseCommand correct(JsonRequest form, Framework framework) {
    long place = form.sequenceNumber("place");
    String field = form.text("field");
    return new CorrectionCommand.Correct(place, field, replacement(form, field, framework));
  }

  private static Value replacement(JsonRequest form, String field, Framework framework) {
    if (field.equals(CorrectionEvent.Corrected.WITHDRAWN)) {
      return new Value.YesNo(true);
    }
    if (field.equals(CorrectionEvent.Corrected.HAPPENED)) {
      return new Value.Moment(form.when("value"));
    }
    JsonNode sent = form.answer("value");
    JsonAnswerParser known = FrameworkAnswerParsers.all(framework);
    return known.parseOne(form, known.fields().containsKey(field) ? "value" : "field", field, sent);
  }

  private static Map<String, Value> answers(JsonRequest form, Framework framework) {
    return FrameworkAnswerParsers.asks(framework).parseAll(form, "answers");
  }
}
