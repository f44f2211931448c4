package org.candour.api.cases;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.candour.api.common.json.JsonAnswerParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.api.common.json.WireCodes;
import org.candour.api.common.view.ErasureCommandParser;
import org.candour.api.common.view.FrameworkAnswerParsers;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.DelayCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProceedingsCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ProposalCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.common.command.TargetCommand;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.MeetingRecordAnswered;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.DelayKind;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.people.WorkEmailAddress;

/** Parses requests for case commands. The {@code do} field selects the command. */
public final class CaseCommandParser {
  private static final Map<String, BiFunction<JsonRequest, Framework, CaseCommand>> PARSERS =
      Map.<String, BiFunction<JsonRequest, Framework, CaseCommand>>ofEntries(
          Map.entry("open-review", CaseCommandParser::openReview),
          Map.entry("record-facts", CaseCommandParser::recordFacts),
          Map.entry("name-agencies", CaseCommandParser::nameAgencies),
          Map.entry("ask-agencies", CaseCommandParser::askAgencies),
          Map.entry("remind-agencies", CaseCommandParser::remindAgencies),
          Map.entry("send-notice", (json, framework) -> sendNotice(json)),
          Map.entry("agree-actions", ActionCommandParser::agree),
          Map.entry(
              "propose-recommendation", (json, framework) -> ProposalCommandParser.recommend(json)),
          Map.entry(
              "propose-actions", (json, framework) -> ProposalCommandParser.proposeActions(json)),
          Map.entry(
              "change-proposed-action",
              (json, framework) -> ProposalCommandParser.changeAction(json)),
          Map.entry(
              "remove-proposal",
              (json, framework) -> new ProposalCommand.RemoveProposal(json.text("proposal"))),
          Map.entry(
              "adopt-proposal",
              (json, framework) -> new ProposalCommand.AdoptProposal(json.text("proposal"))),
          Map.entry("change-action", ActionCommandParser::change),
          Map.entry("answer-action", ActionCommandParser::answer),
          Map.entry("remind-actions", ActionCommandParser::remind),
          Map.entry("answer-recommendation", ActionCommandParser::answerRecommendation),
          Map.entry("decline-action-time", ActionCommandParser::declineTime),
          Map.entry("set-measure", ActionCommandParser::setMeasure),
          Map.entry("book-impact-check", ActionCommandParser::bookCheck),
          Map.entry("record-impact", ActionCommandParser::recordImpact),
          Map.entry("name-family-contact", ContactCommandParser::nameLead),
          Map.entry("add-practitioner", ContactCommandParser::addPractitioner),
          Map.entry("change-contact-details", ContactCommandParser::changeDetails),
          Map.entry("record-contact", ContactCommandParser::contact),
          Map.entry("note-contact", ContactCommandParser::note),
          Map.entry("make-promise", ContactCommandParser::promise),
          Map.entry("close-promise", ContactCommandParser::closePromise),
          Map.entry("pause-contact", ContactCommandParser::pause),
          Map.entry("resume-contact", ContactCommandParser::resume),
          Map.entry("update-proceedings", CaseCommandParser::updateProceedings),
          Map.entry("do-step", CaseCommandParser::doStep),
          Map.entry("plan-day", (json, framework) -> planDay(json)),
          Map.entry("decide", CaseCommandParser::decide),
          Map.entry("endorse", CaseCommandParser::endorse),
          Map.entry("extend", (json, framework) -> extend(json)),
          Map.entry("raise-disagreement", CaseCommandParser::raise),
          Map.entry("escalate-disagreement", CaseCommandParser::escalate),
          Map.entry("settle-disagreement", CaseCommandParser::settle),
          Map.entry("add-relative", FamilyCommandParser::add),
          Map.entry("change-family-member", FamilyCommandParser::change),
          Map.entry("remove-relative", FamilyCommandParser::remove),
          Map.entry("record-subject", FamilyCommandParser::recordSubject),
          Map.entry("withdraw-subject", FamilyCommandParser::withdrawSubject),
          Map.entry("record-death", FamilyCommandParser::recordDeath),
          Map.entry(
              "withdraw-death",
              (json, framework) -> new FamilyCommand.WithdrawDeath(json.text("member"))),
          Map.entry("note-scrutiny", CaseCommandParser::note),
          Map.entry("answer-challenge", CaseCommandParser::answerChallenge),
          Map.entry(
              "decide-again",
              (json, framework) ->
                  new ScrutinyCommand.DecideAgain(
                      json.sequenceNumber("place"), json.narrative("text"))),
          Map.entry(
              "record-panel-disagreement",
              (json, framework) ->
                  new ScrutinyCommand.RecordPanelDisagreement(
                      json.text("review"), json.narrative("text"))),
          Map.entry("agree", CaseCommandParser::agree),
          Map.entry("answer-record", CaseCommandParser::answerRecord),
          Map.entry("start-delay", CaseCommandParser::startDelay),
          Map.entry("review-delay", CaseCommandParser::reviewDelay),
          Map.entry("end-delay", CaseCommandParser::endDelay),
          Map.entry("set-targets", CaseCommandParser::setTargets),
          Map.entry("pass-to-area", CaseCommandParser::passOn),
          Map.entry("set-aside", CaseCommandParser::setAside),
          Map.entry("set-aside-review", CaseCommandParser::endReviewEarly),
          Map.entry("correct", CaseCommandParser::correct),
          Map.entry("erase", (json, framework) -> ErasureCommandParser.read(json)));

  private static final Map<String, Note> NOTES = WireCodes.all(Note.class);
  private static final Map<String, MemberAgreed.Act> ACTS = WireCodes.all(MemberAgreed.Act.class);
  private static final Map<String, MeetingRecordAnswered.Answer> RECORD_ANSWERS =
      WireCodes.all(MeetingRecordAnswered.Answer.class);

  private CaseCommandParser() {}

  /** Returns the allowed values of {@code do}. */
  public static Set<String> names() {
    return PARSERS.keySet();
  }

  /** Parses the command. Validation errors are collected in the form. */
  public static CaseCommand read(JsonRequest json, Framework framework) {
    CaseCommand command = json.command(PARSERS).apply(json, framework);
    new HideAddressRequirement(json).check(command);
    return command;
  }

  /** Parses the referral that opens a case. */
  public static ReferralCommand.Refer referral(JsonRequest json, Framework framework) {
    Map<String, Value> referrer = referrer(json);
    return new ReferralCommand.Refer(
        json.text("type"),
        referringAgency(json, referrer),
        FrameworkAnswerParsers.facts(framework).parseAll(json, "facts"),
        referralAnswers(json, framework, referrer),
        FamilyCommandParser.referred(json, framework));
  }

  /** A client cannot be asked which reviews end, so only those that it names do. */
  private static CaseCommand openReview(JsonRequest json, Framework framework) {
    Map<String, Value> referrer = referrer(json);
    String type = json.text("type");
    Map<String, Value> answers = referralAnswers(json, framework, referrer);
    return new ReviewCommand.OpenReview(
        type,
        answers.isEmpty() && isOpenedByDecision(type, framework)
            ? json.optionalText("agency").orElse(Appointment.NO_AGENCY)
            : referringAgency(json, referrer),
        FrameworkAnswerParsers.facts(framework).parseAll(json, "facts"),
        answers,
        Optional.of(json.texts("replaces")));
  }

  /** A review that a decision opens needs no referral, and so no referring agency. */
  private static boolean isOpenedByDecision(String type, Framework framework) {
    return framework.reviews().values().stream()
        .flatMap(review -> review.steps().stream())
        .anyMatch(
            step -> step.decidedAs().isPresent() && step.opens().filter(type::equals).isPresent());
  }

  private static Map<String, Value> referrer(JsonRequest json) {
    return json.optionalObject("referrer", CaseCommandParser::referrerDetails).orElse(Map.of());
  }

  private static Map<String, Value> referrerDetails(JsonRequest json) {
    Map<String, Value> details = new TreeMap<>();
    Map.of(
            "name",
            Referrer.NAME,
            "organisation",
            Referrer.ORGANISATION,
            "email",
            Referrer.EMAIL,
            "telephone",
            Referrer.TELEPHONE)
        .forEach(
            (name, id) ->
                json.optionalText(name).ifPresent(text -> details.put(id, new Value.Text(text))));
    details.computeIfPresent(
        Referrer.EMAIL,
        (id, typed) -> new Value.Text(WorkEmailAddress.extract(typed.displayText())));
    return details;
  }

  /** The agency is empty or left out for an organisation that is not listed. */
  private static String referringAgency(JsonRequest json, Map<String, Value> referrer) {
    return referrer.containsKey(Referrer.ORGANISATION)
        ? json.optionalText("agency").orElse(Appointment.NO_AGENCY)
        : json.text("agency");
  }

  private static Map<String, Value> referralAnswers(
      JsonRequest json, Framework framework, Map<String, Value> referrer) {
    Map<String, Value> answers = new LinkedHashMap<>(answers(json, framework));
    answers.putAll(referrer);
    return answers;
  }

  private static CaseCommand recordFacts(JsonRequest json, Framework framework) {
    Map<String, Value> facts = FrameworkAnswerParsers.facts(framework).parseAll(json, "facts");
    if (facts.isEmpty()) {
      json.addError("facts", "is missing or empty.", "Send at least one fact.");
    }
    return new ReviewCommand.RecordFacts(facts);
  }

  private static CaseCommand nameAgencies(JsonRequest json, Framework framework) {
    Set<String> agencies = json.texts("agencies");
    if (agencies.isEmpty()) {
      json.addError("agencies", "is missing or empty.", "Send at least one agency.");
    }
    return new AgencyCommand.NameAgencies(json.text("review"), agencies);
  }

  private static CaseCommand askAgencies(JsonRequest json, Framework framework) {
    Map<String, PersonId> contacts = new TreeMap<>();
    json.objects(
            "contacts",
            jsonRequest -> Map.entry(jsonRequest.text("agency"), jsonRequest.person("person")))
        .forEach(contact -> contacts.put(contact.getKey(), contact.getValue()));
    Map<String, LocalDate> days = new TreeMap<>();
    json.objects(
            "days", jsonRequest -> Map.entry(jsonRequest.text("agency"), jsonRequest.day("until")))
        .forEach(deadline -> days.put(deadline.getKey(), deadline.getValue()));
    return new AgencyCommand.AskAgencies(
        json.text("review"),
        json.text("step"),
        json.texts("agencies"),
        contacts,
        json.optionalNarrative("words"),
        days);
  }

  private static CaseCommand remindAgencies(JsonRequest json, Framework framework) {
    return new AgencyCommand.RemindAgencies(
        json.text("review"), json.text("step"), json.texts("agencies"));
  }

  private static CaseCommand doStep(JsonRequest json, Framework framework) {
    return new ProgressCommand.DoStep(
        reviewOrCase(json),
        json.text("step"),
        json.optionalText("agency"),
        json.optionalText("answer"),
        answers(json, framework));
  }

  /** A duty of the case itself belongs to no review. */
  private static String reviewOrCase(JsonRequest json) {
    return json.optionalText("review").orElse(ReviewType.OF_CASE);
  }

  private static CaseCommand sendNotice(JsonRequest json) {
    return new ProgressCommand.SendNotice(reviewOrCase(json), json.text("step"));
  }

  private static CaseCommand planDay(JsonRequest json) {
    return new ProgressCommand.PlanStepDate(reviewOrCase(json), json.text("step"), json.when("on"));
  }

  private static CaseCommand decide(JsonRequest json, Framework framework) {
    return new DecisionCommand.Decide(
        json.text("review"), json.text("step"), json.text("option"), answers(json, framework));
  }

  private static CaseCommand endorse(JsonRequest json, Framework framework) {
    return new DecisionCommand.Endorse(
        json.text("review"), json.text("step"), json.text("outcome"), answers(json, framework));
  }

  private static CaseCommand extend(JsonRequest json) {
    return new ProgressCommand.ExtendDeadline(
        reviewOrCase(json),
        json.text("step"),
        json.text("rule"),
        json.day("until"),
        json.narrative("reason"));
  }

  private static CaseCommand raise(JsonRequest json, Framework framework) {
    return new DecisionCommand.RaiseDisagreement(
        json.text("review"), json.text("step"), json.narrative("reason"));
  }

  private static CaseCommand escalate(JsonRequest json, Framework framework) {
    return new DecisionCommand.EscalateDisagreement(
        json.text("review"), json.text("step"), json.number("rung"), json.narrative("reason"));
  }

  private static CaseCommand settle(JsonRequest json, Framework framework) {
    return new DecisionCommand.SettleDisagreement(
        json.text("review"), json.text("step"), json.text("option"), answers(json, framework));
  }

  private static CaseCommand note(JsonRequest json, Framework framework) {
    return new ScrutinyCommand.NoteScrutiny(
        json.oneOf("note", NOTES, Note.OBSERVATION),
        json.narrative("text"),
        json.optionalObject(
            "about",
            about ->
                new ChallengeSubject(
                    about.text("review"),
                    about.optionalText("step"),
                    about.optionalText("section"))));
  }

  private static CaseCommand answerChallenge(JsonRequest json, Framework framework) {
    return new ScrutinyCommand.AnswerChallenge(
        json.sequenceNumber("place"), json.narrative("text"));
  }

  private static CaseCommand agree(JsonRequest json, Framework framework) {
    return new DecisionCommand.AgreeAsMember(
        reviewOrCase(json),
        json.text("step"),
        json.oneOf("act", ACTS, MemberAgreed.Act.ENDORSE),
        json.text("to"),
        json.optionalDay("until"),
        json.optionalNarrative("reason"),
        answers(json, framework));
  }

  private static CaseCommand answerRecord(JsonRequest json, Framework framework) {
    return new CorrectionCommand.AnswerMeetingRecord(
        json.sequenceNumber("place"),
        json.oneOf("answer", RECORD_ANSWERS, MeetingRecordAnswered.Answer.RIGHT),
        json.optionalNarrative("text"));
  }

  private static CaseCommand updateProceedings(JsonRequest json, Framework framework) {
    return new ProceedingsCommand.UpdateProceedings(
        json.text("title"),
        json.narrative("position"),
        json.optionalText("contact"),
        json.optionalText("telephone"));
  }

  private static CaseCommand startDelay(JsonRequest json, Framework framework) {
    return new DelayCommand.StartDelay(
        json.text("review"),
        json.oneOf("cause", WireCodes.all(DelayKind.class), DelayKind.OTHER),
        json.day("since"),
        json.day("reviewBy"),
        json.narrative("reason"));
  }

  private static CaseCommand reviewDelay(JsonRequest json, Framework framework) {
    return new DelayCommand.ReviewDelay(
        json.text("review"),
        json.oneOf("cause", WireCodes.all(DelayKind.class), DelayKind.OTHER),
        json.day("since"),
        json.day("reviewBy"),
        json.narrative("reason"));
  }

  private static CaseCommand endDelay(JsonRequest json, Framework framework) {
    return new DelayCommand.EndDelay(json.text("review"), json.day("ended"));
  }

  private static CaseCommand setTargets(JsonRequest json, Framework framework) {
    return new TargetCommand.SetTargets(
        json.objects(
            "targets",
            target ->
                new TargetCommand.SetTargets.Target(
                    target.text("review"), target.text("step"), target.optionalDay("on"))));
  }

  private static CaseCommand passOn(JsonRequest json, Framework framework) {
    return new ReviewCommand.PassOn(
        json.text("area"), json.optionalText("theirReference"), json.day("agreed"));
  }

  private static CaseCommand setAside(JsonRequest json, Framework framework) {
    return new ReviewCommand.VoidCase(json.optionalText("instead"), json.narrative("reason"));
  }

  private static CaseCommand endReviewEarly(JsonRequest json, Framework framework) {
    return new ReviewCommand.EndReviewEarly(
        json.text("review"),
        json.optionalText("instead"),
        json.optionalNarrative("reason").orElse(""));
  }

  private static CaseCommand correct(JsonRequest json, Framework framework) {
    long sequence = json.sequenceNumber("place");
    String field = json.text("field");
    return new CorrectionCommand.Correct(sequence, field, replacement(json, field, framework));
  }

  private static Value replacement(JsonRequest json, String field, Framework framework) {
    if (field.equals(CorrectionEvent.Corrected.WITHDRAWN)) {
      return new Value.YesNo(true);
    }
    if (field.equals(CorrectionEvent.Corrected.HAPPENED)) {
      return new Value.Moment(json.when("value"));
    }
    JsonNode sent = json.answer("value");
    JsonAnswerParser known = FrameworkAnswerParsers.all(framework);
    return known.parseOne(json, known.fields().containsKey(field) ? "value" : "field", field, sent);
  }

  private static Map<String, Value> answers(JsonRequest json, Framework framework) {
    return FrameworkAnswerParsers.questions(framework).parseAll(json, "answers");
  }
}
