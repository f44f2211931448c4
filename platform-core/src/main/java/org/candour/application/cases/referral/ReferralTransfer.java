package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseService;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.people.organisations.ReferrerListing;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.engine.Engine;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.cases.ReferralValidator;
import org.candour.engine.referrals.ReferralNote;
import org.candour.engine.validation.Ruling;

/** Moves the answers and files of an accepted public referral into a case. */
record ReferralTransfer(CommandContext context, ReferralInbox.Item item, SentReferral sent) {
  /** Opens a case as of the time of receipt, under that day's policy, and returns its id. */
  String toNewCase(CaseService cases, PublicReferralCommand.AcceptReferral command) {
    AtInstant received = new AtInstant(item.row().received());
    Framework framework = context.data().history().on(received.day()).orElseThrow();
    Optional<String> other = command.type().filter(id -> !id.equals(item.row().type()));
    if (other.isPresent()
        && framework.caseTypes().stream()
            .noneMatch(found -> found.id().equals(other.get()) && !found.isLedElsewhere())) {
      throw RollbackException.refused(
          Reason.input(
              "type",
              "Select one of your own types of review that was in the policy when the referral arrived."));
    }
    ReviewType type =
        framework
            .pathway(other.orElse(item.row().type()))
            .orElseThrow(
                RollbackException.refusal(
                    Reason.integrity("type", "The policy no longer has this type of review.")
                        .withRemedy(
                            "Refer the case yourself, with the date of receipt, and add this referral to it.")));
    String agency = command.agency().orElse(sent.referral().agency());
    Optional<Reason> notPermitted = new PublicReferralRules(framework).refusal(type, agency);
    if (notPermitted.isPresent()) {
      throw RollbackException.refused(
          notPermitted.get().withRemedy("Check the referrer’s agency, or decline the referral."));
    }
    ReferrerListing listed = ReferrerListing.add(context, agency, sent.referral().answers());
    RequestContext request = listed.context().request();
    var atReceipt =
        new CommandContext(request, context.options().reportedAt(received), context.fileTexts());
    ReferralCommand.Refer referral = fitted(framework, type, listed.agency(), command.answers());
    requireEffective(atReceipt, referral);
    String reference = cases.create(atReceipt, referral).key();
    ReferralJoin transfer = join(listed);
    if (other.isPresent()) {
      transfer.keepBesideOpening(reference, listed.agency());
      String note =
          origin() + " It was accepted as “" + type.name() + "”, which asks different questions.";
      RequestContext.OpenedCase opened = request.open(reference).orElseThrow();
      new CaseCommandHandler(transfer.followUp()).append(opened, notes(note));
      return opened.row().id();
    }
    String note =
        isSameForm(framework, type) ? origin() : origin() + ReferralNote.AS_SENT + answers();
    return transfer.addWithFiles(request.open(reference).orElseThrow(), notes(note));
  }

  /** Opens a review that another area leads, adds the referral to it and returns the case's id. */
  String toCaseLedElsewhere(CaseService cases, PublicReferralCommand.AcceptAsLedElsewhere command) {
    Framework framework = context.caller().framework();
    ReviewType type =
        framework
            .pathway(command.type())
            .filter(ReviewType::isLedElsewhere)
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input("type", "Select a type of review that another area leads.")));
    ReferralCommand.Refer original = sent.referral();
    ReferrerListing listed = ReferrerListing.add(context, original.agency(), original.answers());
    Map<String, Value> facts = new HashMap<>(original.facts());
    retainValid(facts, framework.facts().values());
    Map<String, Value> answers = sent.answersFor(type);
    answers.putAll(command.answers());
    String reference =
        cases
            .create(
                listed.context(),
                new ReferralCommand.Refer(
                    type.id(), listed.agency(), facts, answers, original.family()))
            .key();
    return join(listed).keepBesideOpening(reference, listed.agency());
  }

  /** Adds the referral to a case without starting a review, and returns the case's id. */
  String toExistingCase(PublicReferralCommand.AddReferral command) {
    ReferrerListing listed =
        ReferrerListing.add(context, sent.referral().agency(), sent.referral().answers());
    return join(listed).add(command, listed.agency());
  }

  private ReferralJoin join(ReferrerListing listed) {
    return new ReferralJoin(
        listed.context(), item.row().reference(), new AtInstant(item.row().received()), sent);
  }

  /**
   * Fits the answers to another type or version than the form's own: what it no longer takes is
   * left out, and what it newly requires is not known, unless that is supplied.
   */
  private ReferralCommand.Refer fitted(
      Framework framework, ReviewType type, String agency, Map<String, Value> supplied) {
    ReferralCommand.Refer original = sent.referral();
    Map<String, Value> facts = new HashMap<>(original.facts());
    Map<String, Value> answers = sent.answersToSameQuestions(type);
    List<PathwayQuestion> unanswered =
        isSameForm(framework, type) ? List.of() : sent.unansweredIn(type);
    requireAmong(unanswered, supplied.keySet());
    if (!isSameForm(framework, type)) {
      List<PathwayQuestion> questions = type.referral().questions();
      retainValid(facts, framework.facts().values());
      retainValid(
          answers,
          Stream.concat(Referrer.FIELDS.stream(), questions.stream().map(PathwayQuestion::field))
              .toList());
    }
    answers.putAll(supplied);
    supplied.keySet().stream()
        .filter(framework.facts()::containsKey)
        .forEach(id -> facts.put(id, supplied.get(id)));
    List<Reason> lacking = new ArrayList<>();
    for (PathwayQuestion question : unanswered) {
      if (question.applies("", new Facts(facts))) {
        answers.putIfAbsent(question.field().id(), new Value.NotKnown());
        refusal(question, answers, type).ifPresent(lacking::add);
      }
    }
    RollbackException.refuseIfAny(lacking);
    if (agency.isEmpty()) {
      answers.putIfAbsent(Referrer.ORGANISATION, new Value.Text("Not confirmed"));
    }
    return new ReferralCommand.Refer(type.id(), agency, facts, answers, original.family());
  }

  /** What the referrer answered cannot be replaced. */
  private static void requireAmong(List<PathwayQuestion> unanswered, Set<String> supplied) {
    RollbackException.refuseIfAny(
        supplied.stream()
            .filter(
                id -> unanswered.stream().noneMatch(question -> question.field().id().equals(id)))
            .sorted()
            .map(
                id ->
                    Reason.input(
                        id,
                        "“" + id + "” is not a required question that the referral leaves open."))
            .toList());
  }

  /** Returns why an answer cannot be accepted, even with a reason. */
  private static Optional<Reason> refusal(
      PathwayQuestion question, Map<String, Value> answers, ReviewType type) {
    Field field = question.field();
    Reason missing =
        Reason.input(
                field.id(), "“" + type.name() + "” needs an answer to “" + field.label() + "”.")
            .withRemedy("Ask the referrer and enter the answer, or select another type of review.");
    return question
        .validate(answers)
        .filter(reason -> !question.isDeparture(answers))
        .map(reason -> answers.get(field.id()) instanceof Value.NotKnown ? missing : reason);
  }

  private boolean isSameForm(Framework framework, ReviewType type) {
    return framework.version() == item.row().framework() && type.id().equals(item.row().type());
  }

  static void retainValid(Map<String, Value> values, Collection<Field> fields) {
    values
        .entrySet()
        .removeIf(
            answer ->
                fields.stream()
                    .noneMatch(
                        field ->
                            field.id().equals(answer.getKey())
                                && field.validate(answer.getValue()).isEmpty()));
  }

  /**
   * A past event that breaks a rule is normally recorded, which here would open a case without a
   * review.
   */
  private void requireEffective(CommandContext atReceipt, ReferralCommand.Refer referral) {
    Ruling ruling =
        Engine.validate(
            atReceipt.data().asCaseFile(Ids.next(context.now()), List.of()),
            atReceipt.proposal(ReferralEvents.of(referral)));
    List<Reason> breaches =
        CommandContext.requireAccepted(ruling).stream()
            .flatMap(entry -> entry.verdict().marks().stream())
            .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
            .map(
                flag ->
                    Reason.integrity(ReferralValidator.WHY, flag.says())
                        .withRemedy(
                            "If the policy allows an exception, give the reason. Otherwise decline the referral."))
            .toList();
    RollbackException.refuseIfAny(breaches);
  }

  private String origin() {
    return ReferralNote.origin(item.row().reference(), item.typeName(), item.row().received());
  }

  private String answers() {
    StringBuilder text = new StringBuilder();
    for (SentReferral.Part part : sent.parts()) {
      text.append("\n\n").append(part.title());
      part.answers()
          .forEach(
              answer ->
                  text.append('\n').append(answer.label()).append(": ").append(answer.answer()));
    }
    return text.toString();
  }

  private static List<JournalEvent> notes(String note) {
    List<JournalEvent> events = new ArrayList<>();
    for (String text : split(note)) {
      events.add(
          new NoteEvent.CaseNoteAdded(Map.of(NoteEvent.CaseNoteAdded.TEXT, new Value.Text(text))));
    }
    return events;
  }

  /** Splits a text that is too long for one note, at the end of a line if it can. */
  private static List<String> split(String text) {
    List<String> notes = new ArrayList<>();
    String rest = text;
    while (rest.codePointCount(0, rest.length()) > FieldKind.LONGEST_NARRATIVE) {
      int limit = rest.offsetByCodePoints(0, FieldKind.LONGEST_NARRATIVE);
      int lineEnd = rest.lastIndexOf('\n', limit);
      int end = lineEnd > 0 ? lineEnd : limit;
      notes.add(rest.substring(0, end));
      rest = rest.substring(end).stripLeading();
    }
    notes.add(rest);
    return notes;
  }
}
