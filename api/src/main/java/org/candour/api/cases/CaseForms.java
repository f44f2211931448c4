package org.candour.api.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.json.Answers;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.api.view.Erasures;
import org.candour.api.view.FieldsOf;
import org.candour.casework.command.Command;
import org.candour.criteria.Value;
import org.candour.framework.Framework;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.RecordAnswered;
import org.candour.journal.Happening.ScrutinyNoted.Note;
import org.candour.pathway.ReviewType;
import org.candour.tenancy.PersonId;

/** Parses requests for case commands. The {@code do} field selects the command. */
public final class CaseForms {
  private static final Map<String, BiFunction<Form, Framework, Command.OnCase>> FORMS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("open-review", CaseForms::openReview),
              Map.entry("record-facts", CaseForms::recordFacts),
              Map.entry("name-agencies", CaseForms::nameAgencies),
              Map.entry("ask-agencies", CaseForms::askAgencies),
              Map.entry("remind-agencies", CaseForms::remindAgencies),
              Map.entry("send-notice", CaseForms::sendNotice),
              Map.entry("agree-actions", ActionForms::agree),
              Map.entry("change-action", ActionForms::change),
              Map.entry("answer-action", ActionForms::answer),
              Map.entry("remind-actions", ActionForms::remind),
              Map.entry("do-step", CaseForms::doStep),
              Map.entry("plan-day", CaseForms::planDay),
              Map.entry("decide", CaseForms::decide),
              Map.entry("endorse", CaseForms::endorse),
              Map.entry("extend", CaseForms::extend),
              Map.entry("raise-disagreement", CaseForms::raise),
              Map.entry("escalate-disagreement", CaseForms::escalate),
              Map.entry("settle-disagreement", CaseForms::settle),
              Map.entry("note-scrutiny", CaseForms::note),
              Map.entry("answer-challenge", CaseForms::answerChallenge),
              Map.entry("agree", CaseForms::agree),
              Map.entry("answer-record", CaseForms::answerRecord),
              Map.entry("set-aside", CaseForms::setAside),
              Map.entry("correct", CaseForms::correct),
              Map.entry("erase", (form, framework) -> Erasures.read(form))));

  private static final Map<String, Note> NOTES = Codes.all(Note.class);
  private static final Map<String, Agreed.Act> ACTS = Codes.all(Agreed.Act.class);
  private static final Map<String, RecordAnswered.Answer> SAID =
      Codes.all(RecordAnswered.Answer.class);

  private CaseForms() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return FORMS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static Command.OnCase read(Form form, Framework framework) {
    return form.oneOf("do", FORMS, CaseForms::nothing).apply(form, framework);
  }

  /** Parses the referral that opens a case. */
  public static Command.Refer referral(Form form, Framework framework) {
    return new Command.Refer(
        form.text("type"),
        form.text("agency"),
        FieldsOf.facts(framework).in(form, "facts"),
        answers(form, framework));
  }

  private static Command.OnCase nothing(Form form, Framework framework) {
    form.anythingGoes();
    return new Command.RecordFacts(Map.of());
  }

  private static Command.OnCase openReview(Form form, Framework framework) {
    return new Command.OpenReview(
        form.text("type"),
        form.text("agency"),
        FieldsOf.facts(framework).in(form, "facts"),
        answers(form, framework));
  }

  private static Command.OnCase recordFacts(Form form, Framework framework) {
    Map<String, Value> facts = FieldsOf.facts(framework).in(form, "facts");
    if (facts.isEmpty()) {
      form.fault("facts", "is missing or empty.", "Send at least one fact.");
    }
    return new Command.RecordFacts(facts);
  }

  private static Command.OnCase nameAgencies(Form form, Framework framework) {
    Set<String> agencies = form.texts("agencies");
    if (agencies.isEmpty()) {
      form.fault("agencies", "is missing or empty.", "Name at least one agency.");
    }
    return new Command.NameAgencies(form.text("review"), agencies);
  }

  private static Command.OnCase askAgencies(Form form, Framework framework) {
    Map<String, PersonId> contacts = new TreeMap<>();
    form.forms("contacts", one -> Map.entry(one.text("agency"), one.person("person")))
        .forEach(one -> contacts.put(one.getKey(), one.getValue()));
    Map<String, LocalDate> days = new TreeMap<>();
    form.forms("days", one -> Map.entry(one.text("agency"), one.day("until")))
        .forEach(one -> days.put(one.getKey(), one.getValue()));
    return new Command.AskAgencies(
        form.text("review"),
        form.text("step"),
        form.texts("agencies"),
        contacts,
        form.optionalNarrative("words"),
        days);
  }

  private static Command.OnCase remindAgencies(Form form, Framework framework) {
    return new Command.RemindAgencies(
        form.text("review"), form.text("step"), form.texts("agencies"));
  }

  private static Command.OnCase doStep(Form form, Framework framework) {
    String step = form.text("step");
    return new Command.DoStep(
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
  private static String reviewOrCase(Form form, Framework framework, String step) {
    boolean caseDuty = framework.ofCase().flatMap(duties -> duties.step(step)).isPresent();
    return form.optionalText("review").filter(review -> !caseDuty).orElse(ReviewType.OF_CASE);
  }

  private static Command.OnCase sendNotice(Form form, Framework framework) {
    String step = form.text("step");
    return new Command.SendNotice(reviewOrCase(form, framework, step), step);
  }

  private static Command.OnCase planDay(Form form, Framework framework) {
    String step = form.text("step");
    return new Command.PlanDay(reviewOrCase(form, framework, step), step, form.when("on"));
  }

  private static Command.OnCase decide(Form form, Framework framework) {
    return new Command.Decide(
        form.text("review"), form.text("step"), form.text("option"), answers(form, framework));
  }

  private static Command.OnCase endorse(Form form, Framework framework) {
    return new Command.Endorse(
        form.text("review"), form.text("step"), form.text("outcome"), answers(form, framework));
  }

  private static Command.OnCase extend(Form form, Framework framework) {
    String step = form.text("step");
    return new Command.Extend(
        reviewOrCase(form, framework, step),
        step,
        form.text("rule"),
        form.day("until"),
        form.narrative("reason"));
  }

  private static Command.OnCase raise(Form form, Framework framework) {
    return new Command.RaiseDisagreement(
        form.text("review"), form.text("step"), form.narrative("reason"));
  }

  private static Command.OnCase escalate(Form form, Framework framework) {
    return new Command.EscalateDisagreement(
        form.text("review"), form.text("step"), form.number("rung"), form.narrative("reason"));
  }

  private static Command.OnCase settle(Form form, Framework framework) {
    return new Command.SettleDisagreement(
        form.text("review"), form.text("step"), form.text("option"), answers(form, framework));
  }

  private static Command.OnCase note(Form form, Framework framework) {
    return new Command.NoteScrutiny(
        form.oneOf("note", NOTES, Note.OBSERVATION), form.narrative("text"));
  }

  private static Command.OnCase answerChallenge(Form form, Framework framework) {
    return new Command.AnswerChallenge(form.place("place"), form.narrative("text"));
  }

  private static Command.OnCase agree(Form form, Framework framework) {
    String step = form.text("step");
    return new Command.Agree(
        reviewOrCase(form, framework, step),
        step,
        form.oneOf("act", ACTS, Agreed.Act.ENDORSE),
        form.text("to"),
        form.optionalDay("until"),
        form.optionalNarrative("reason"),
        answers(form, framework));
  }

  private static Command.OnCase answerRecord(Form form, Framework framework) {
    return new Command.AnswerRecord(
        form.place("place"),
        form.oneOf("answer", SAID, RecordAnswered.Answer.RIGHT),
        form.optionalNarrative("text"));
  }

  private static Command.OnCase setAside(Form form, Framework framework) {
    return new Command.SetAside(form.optionalText("instead"), form.narrative("reason"));
  }

  private static Command.OnCase correct(Form form, Framework framework) {
    long place = form.place("place");
    String field = form.text("field");
    return new Command.Correct(place, field, replacement(form, field, framework));
  }

  private static Value replacement(Form form, String field, Framework framework) {
    if (field.equals(Happening.Corrected.WITHDRAWN)) {
      return new Value.YesNo(true);
    }
    if (field.equals(Happening.Corrected.HAPPENED)) {
      return new Value.Moment(form.when("value"));
    }
    JsonNode sent = form.answer("value");
    Answers known = FieldsOf.all(framework);
    return known.one(form, known.fields().containsKey(field) ? "value" : "field", field, sent);
  }

  private static Map<String, Value> answers(Form form, Framework framework) {
    return FieldsOf.asks(framework).in(form, "answers");
  }
}
