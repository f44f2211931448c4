package org.candour.application.cases.referral;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.CaseCommandHandler;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.command.PublicReferralCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.files.FileRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.EventTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.JoiningRules;
import org.candour.engine.referrals.ReferredPerson;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Ruling;

/**
 * Adds a referral to a case with its files, however the referral arrived.
 *
 * @param reference the one that its referrer was given
 */
record ReferralJoin(
    CommandContext context, String reference, EventTime received, SentReferral sent) {
  /** Opens the case that is to take a referral. */
  static RequestContext.OpenedCase target(CommandContext context, String caseReference) {
    return CommandContext.requireDeclarations(
        context
            .request()
            .open(caseReference)
            .filter(found -> found.assessment().matter().isEmpty())
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input("case", "Enter the reference of a case that you can open."))));
  }

  /** Comes first in a command, so that nobody else can use its refusals to learn about a case. */
  static void requireBusinessUnit(CommandContext context) {
    if (!context.caller().inBusinessUnit()) {
      throw RollbackException.refused(JoiningRules.ONLY_THE_UNIT_ADDS);
    }
  }

  /** Keeps the referral whole in the case that it opened as another type, and returns its id. */
  String keepBesideOpening(String caseReference, String agency) {
    List<PublicReferralCommand.PersonChoice> people =
        sent.people().stream()
            .map(
                person ->
                    new PublicReferralCommand.PersonChoice(
                        PublicReferralCommand.PersonChoice.idAt(person.position()),
                        PublicReferralCommand.PersonChoice.Place.EXISTING,
                        Optional.of(person.id()),
                        Optional.empty()))
            .toList();
    RequestContext.OpenedCase opened = context.request().open(caseReference).orElseThrow();
    var merger =
        new FamilyMerger(
            opened,
            sent,
            new PublicReferralCommand.AddReferral(reference, caseReference, people, List.of()));
    return keepAsSent(opened, agency, merger);
  }

  /** Adds the referral to a case without starting a review, and returns the case's id. */
  String add(PublicReferralCommand.AddReferral command, String agency) {
    RequestContext.OpenedCase opened = target(context, command.caseReference());
    var merger = new FamilyMerger(opened, sent, command);
    String id = keepAsSent(opened, agency, merger);
    merger.changes().forEach(change -> apply(context.openCase(command.caseReference()), change));
    return id;
  }

  private String keepAsSent(RequestContext.OpenedCase opened, String agency, FamilyMerger merger) {
    return addWithFiles(opened, entries(reviewIn(opened), agency, merger));
  }

  /** Returns the latest review of the type that was asked for, or else the latest of any type. */
  private String reviewIn(RequestContext.OpenedCase opened) {
    List<ReviewStatus> reviews = opened.assessment().reviews();
    return Stream.concat(
            reviews.stream(),
            reviews.stream().filter(review -> review.type().id().equals(sent.referral().type())))
        .reduce((earlier, later) -> later)
        .map(ReviewStatus::review)
        .orElse(ReviewType.OF_CASE);
  }

  private List<JournalEvent> entries(String review, String agency, FamilyMerger merger) {
    ReferralCommand.Refer referral = sent.referral();
    Map<String, Value> answers = new HashMap<>(referral.answers());
    answers.entrySet().removeAll(referral.facts().entrySet());
    List<JournalEvent> events = new ArrayList<>();
    events.add(
        new FurtherReferralEvent.ReferralAdded(
            review,
            reference,
            sent.framework().version(),
            referral.type(),
            agency,
            received,
            answers));
    for (ReferredPerson person : sent.people()) {
      Optional<String> member = merger.memberOf(person);
      if (!person.details().isEmpty()) {
        events.add(
            new FurtherReferralEvent.PersonReferred(
                review, reference, person.position(), member, person.details()));
      }
      person
          .facts()
          .ifPresent(
              facts ->
                  events.add(
                      new FurtherReferralEvent.FactsReferred(
                          review, reference, person.position(), member, facts)));
    }
    return events;
  }

  /** The engine's refusals name no one, so each is tied to the person whom it is about. */
  private void apply(RequestContext.OpenedCase opened, FamilyMerger.Change change) {
    List<JournalEvent> events = List.of(change.event());
    if (Engine.validate(
            opened.caseFile(), followUp().proposal(events).notBefore(opened.journal().entries()))
        instanceof Ruling.Refused refused) {
      throw RollbackException.refused(
          refused.reasons().stream()
              .map(reason -> reason.about(change.person()))
              .map(
                  reason ->
                      change.event() instanceof FamilyEvent.SubjectRecorded
                          ? reason.withRemedy(
                              "Add them as a relative for now. You can make them a subject from their page in the case.")
                          : reason)
              .toList());
    }
    new CaseCommandHandler(followUp()).append(opened, events);
  }

  String addWithFiles(RequestContext.OpenedCase opened, List<JournalEvent> referral) {
    List<JournalEvent> events = new ArrayList<>(referral);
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

    List<JournalEntry> entries =
        new CaseCommandHandler(followUp()).append(opened, events).entries();
    FileRepository files = context.repository(FileRepository.class);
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

  /** Places the referral's legal hold on its case, unless that has one. */
  static void carryHold(CommandContext context, String reference, String caseId) {
    PartnershipData.StoredJournal ofCase = context.load(caseId).journal();
    if (RetentionStatus.hold(ofCase.entries()).isEmpty()) {
      Value reason = new Value.Text("Carried over from referral " + reference + ".");
      new CaseCommandHandler(context.forFollowUp())
          .append(
              context.request().caseById(caseId).orElseThrow(),
              ofCase,
              List.of(
                  new RetentionEvent.HoldPlaced(
                      Optional.empty(), Optional.empty(), Map.of(RetentionEvent.REASON, reason))));
    }
    context.tx().cases().updateRetention(context.partnership(), caseId, true, false);
  }

  CommandContext followUp() {
    return new CommandContext(
        context.request(), context.options().forFollowUp(), context.fileTexts());
  }
}
