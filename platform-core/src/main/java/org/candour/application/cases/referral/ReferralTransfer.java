package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.ReviewEventMapper;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.files.FileRepository;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.cases.ReferralValidator;
import org.candour.engine.validation.Ruling;

/** Moves the answers and files of an accepted public referral into a case. */
record ReferralTransfer(CommandContext context, ReferralInbox.Item item, SentReferral sent) {
  /** Opens a case as of the time of receipt, under that day's policy, and returns its id. */
  String toNewCase(CaseService cases, Optional<String> confirmedAgency) {
    AtInstant received = new AtInstant(item.row().received());
    Framework framework = context.data().history().on(received.day()).orElseThrow();
    ReviewType type =
        framework
            .pathway(item.row().type())
            .orElseThrow(
                () ->
                    RollbackException.refused(
                        Reason.integrity("type", "The policy no longer has this type of review.")
                            .withRemedy(
                                "Refer the case yourself, with the date of receipt, and add this referral to it.")));
    String agency = confirmedAgency.orElse(sent.referral().agency());
    Optional<Reason> notPermitted = new PublicReferralRules(framework).refusal(type, agency);
    if (notPermitted.isPresent()) {
      throw RollbackException.refused(
          notPermitted.get().withRemedy("Check the referrer’s agency, or decline the referral."));
    }
    var atReceipt =
        new CommandContext(
            context.request(), context.options().reportedAt(received), context.fileTexts());
    ReferralCommand.Refer referral = fitted(framework, type, agency);
    requireEffective(atReceipt, referral);
    String reference = cases.create(atReceipt, referral).key();
    String note =
        framework.version() == item.row().framework()
            ? origin()
            : origin()
                + " The policy changed later that day, so these are the answers as sent."
                + answers();
    return addNoteAndFiles(context.request().open(reference).orElseThrow(), note);
  }

  /** Adds the referral to a case without starting a review, and returns the case's id. */
  String toExistingCase(String reference) {
    RequestContext.OpenedCase opened =
        context
            .request()
            .open(reference)
            .filter(found -> found.assessment().matter().isEmpty())
            .orElseThrow(
                () ->
                    RollbackException.refused(
                        Reason.input("case", "Enter the reference of a case that you can open.")));
    return addNoteAndFiles(CommandContext.requireDeclarations(opened), origin() + answers());
  }

  /**
   * Fits the answers to a version that may have replaced the form's own: what it no longer takes is
   * left out, and what it newly requires is not known.
   */
  private ReferralCommand.Refer fitted(Framework framework, ReviewType type, String agency) {
    ReferralCommand.Refer original = sent.referral();
    Map<String, Value> facts = new HashMap<>(original.facts());
    Map<String, Value> answers = new HashMap<>(original.answers());
    if (framework.version() != item.row().framework()) {
      List<PathwayQuestion> questions = type.referral().questions();
      retainValid(facts, framework.facts().values());
      retainValid(
          answers,
          Stream.concat(Referrer.FIELDS.stream(), questions.stream().map(PathwayQuestion::field))
              .toList());
      questions.stream()
          .filter(question -> question.rule().isPresent() && question.applies("", new Facts(facts)))
          .forEach(question -> answers.putIfAbsent(question.field().id(), new Value.NotKnown()));
    }
    if (agency.isEmpty()) {
      answers.putIfAbsent(Referrer.ORGANISATION, new Value.Text("Not confirmed"));
    }
    return new ReferralCommand.Refer(type.id(), agency, facts, answers, original.family());
  }

  private static void retainValid(Map<String, Value> values, Collection<Field> fields) {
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
            context.data().asCaseFile(Ids.next(context.now()), List.of()),
            atReceipt.proposal(ReviewEventMapper.referralEvents(referral)));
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
    if (!breaches.isEmpty()) {
      throw RollbackException.refused(breaches);
    }
  }

  private String origin() {
    return "Referral "
        + item.row().reference()
        + " ("
        + item.typeName()
        + ") was received through the public form on "
        + LondonTime.format(item.row().received())
        + ".";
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

  private String addNoteAndFiles(RequestContext.OpenedCase opened, String note) {
    List<JournalEvent> events = new ArrayList<>();
    for (String text : split(note)) {
      events.add(
          new NoteEvent.CaseNoteAdded(Map.of(NoteEvent.CaseNoteAdded.TEXT, new Value.Text(text))));
    }
    for (FileView file : sent.files()) {
      events.add(
          new FileEvent.FileAttached(
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              file.file(),
              Map.of(
                  AttachedFile.NAME,
                  new Value.Text(file.name()),
                  AttachedFile.HASH,
                  new Value.Text(file.hash()),
                  AttachedFile.FROM_REFERRER,
                  new Value.YesNo(true)),
              Optional.empty()));
    }
    var now =
        new CommandContext(context.request(), context.options().forFollowUp(), context.fileTexts());
    List<JournalEntry> entries =
        new CaseCommandHandler(now).append(opened.row(), opened.journal(), events).entries();
    FileRepository files = context.tx().repository(FileRepository.class);
    for (JournalEntry entry : entries.subList(opened.journal().entries().size(), entries.size())) {
      entry
          .event()
          .attachedFile()
          .ifPresent(
              file ->
                  files.attach(
                      context.partnership(), file.id(), opened.row().id(), entry.sequence()));
    }
    return opened.row().id();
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
