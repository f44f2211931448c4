package org.candour.application.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.candour.application.command.AgencyCommand;
import org.candour.application.command.CaseCommand;
import org.candour.application.command.CorrectionCommand;
import org.candour.application.command.DecisionCommand;
import org.candour.application.command.ErasureCommand;
import org.candour.application.command.Outcome;
import org.candour.application.command.ProgressCommand;
import org.candour.application.command.ReferralCommand;
import org.candour.application.command.ReviewCommand;
import org.candour.application.command.ScrutinyCommand;
import org.candour.application.journal.JournalWriter;
import org.candour.application.mail.AssignmentNotifier;
import org.candour.application.request.CommandContext;
import org.candour.application.request.PartnershipData;
import org.candour.application.request.RequestContext;
import org.candour.application.request.RollbackException;
import org.candour.application.store.CaseAccessProjection;
import org.candour.application.store.CaseRow;
import org.candour.application.store.Ids;
import org.candour.application.store.StoredEntry;
import org.candour.application.store.UnconfirmedAttendanceRow;
import org.candour.application.store.actions.ActionRepository;
import org.candour.application.webhooks.WebhookEnqueuer;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.RecordAnswered;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.journal.Sitting;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.proof.ByteString;

/** Handles commands on one case within a transaction. */
public record CaseCommandHandler(CommandContext change) {
  /** The state of the case after the entries were appended. */
  public record UpdatedCase(
      CaseRow row, List<JournalEntry> entries, Assessment assessment, ByteString head) {}

  /**
   * Loads a case by reference. Rolls back if the caller has no access or has not made the required
   * declarations.
   */
  public RequestContext.OpenedCase find(String reference) {
    RequestContext.OpenedCase opened =
        change
            .request()
            .open(reference)
            .orElseThrow(() -> new RollbackException(new Outcome.NotFound<>("case")));
    if (!opened.undeclared().isEmpty()) {
      throw new RollbackException(new Outcome.Refused<>(opened.blockingReasons()));
    }
    return opened;
  }

  /** Appends the events if the engine accepts them, and otherwise rolls back. */
  public UpdatedCase append(CaseRow row, PartnershipData.Journal journal, List<JournalEvent> what) {
    Proposal proposal = change.proposal(what).notBefore(journal.entries());
    Ruling ruling = ruling(row, journal, proposal);
    if (ruling instanceof Ruling.Refused refused && !change.caller().runs()) {
      CaseFile caseFile = change.data().asCaseFile(row.id(), journal);
      Assessment now = Engine.assess(caseFile, proposal.now(), proposal.now());
      throw new RollbackException(
          new Outcome.Refused<>(
              Engine.visibility(caseFile, now, change.person()).refusal(what, refused.reasons())));
    }
    return write(row, journal, CommandContext.requireAccepted(ruling));
  }

  /** Appends events that erase values, and returns the reloaded case. */
  public UpdatedCase erase(CaseRow row, PartnershipData.Journal journal, List<JournalEvent> what) {
    return new CaseEraser(this).erase(row, journal, what);
  }

  private Ruling ruling(CaseRow row, PartnershipData.Journal journal, Proposal proposal) {
    CaseFile caseFile = change.data().asCaseFile(row.id(), journal);
    return change
        .data()
        .cachedAssessment(row.id(), journal)
        .map(assessed -> Engine.validate(caseFile, assessed, proposal))
        .orElseGet(() -> Engine.validate(caseFile, proposal));
  }

  /**
   * Appends the events if the engine accepts them. A refusal returns empty, without rolling back
   * the transaction or being reported.
   */
  public Optional<UpdatedCase> appendIfAccepted(
      CaseRow row, PartnershipData.Journal journal, List<JournalEvent> what) {
    Proposal proposal = change.proposal(what).notBefore(journal.entries());
    return Engine.validate(change.data().asCaseFile(row.id(), journal), proposal)
            instanceof Ruling.Admitted admitted
        ? Optional.of(write(row, journal, admitted.entries()))
        : Optional.empty();
  }

  private UpdatedCase write(
      CaseRow row, PartnershipData.Journal journal, List<JournalEntry> entries) {
    List<JournalEntry> all = new ArrayList<>(journal.entries());
    all.addAll(entries);
    Derived derived = derived(row.id(), all);
    Optional<Assessment> before = change.data().cachedAssessment(row.id(), journal);
    change.data().markChanged(row.id());
    JournalWriter writer = change.writer();
    List<StoredEntry> stored =
        writer.appendAndReturnStored(
            row.id(), entries, journal.head(), change.caller().framework());
    ByteString head = change.data().appended(row.id(), stored);
    writer.updateCase(
        row.id(), derived.after(), head, derived.openings(), change.data().calendar());
    if (entries.stream().anyMatch(CaseCommandHandler::affectsConfirmations)) {
      updateConfirmations(row.id(), all);
    }
    if (entries.stream().anyMatch(ActionEventMapper::affectsActions)) {
      change
          .tx()
          .repository(ActionRepository.class)
          .replace(
              change.partnership(), row.id(), ActionEventMapper.rows(row.id(), derived.after()));
    }
    new AssignmentNotifier(change, row.id(), all, derived.after()).enqueue(entries, before);
    enqueueWebhooks(row.id(), all, derived.after(), entries);
    return new UpdatedCase(row, all, derived.after(), head);
  }

  /** Enqueues webhook messages for the entries just appended at the end of the journal. */
  void enqueueWebhooks(
      String id, List<JournalEntry> all, Assessment after, List<JournalEntry> entries) {
    new WebhookEnqueuer(change, id, change.data().asCaseFile(id, all), after).enqueue(entries);
  }

  /** Returns whether the entry may change who has to confirm a meeting's record. */
  private static boolean affectsConfirmations(JournalEntry entry) {
    return entry.what().basedOnSitting().isPresent()
        || entry.what() instanceof RecordAnswered
        || entry.what() instanceof CorrectionEvent.Corrected;
  }

  private void updateConfirmations(String id, List<JournalEntry> all) {
    change
        .tx()
        .confirmations()
        .replace(
            change.partnership(),
            id,
            Engine.unconfirmedAttendances(all).stream()
                .map(
                    unconfirmedAttendance ->
                        new UnconfirmedAttendanceRow(
                            id,
                            unconfirmedAttendance.person(),
                            unconfirmedAttendance.place(),
                            unconfirmedAttendance.at(),
                            unconfirmedAttendance.waits()))
                .toList());
  }

  /** The projection data derived from a case's journal. */
  private record Derived(Assessment after, CaseAccessProjection openings) {}

  private Derived derived(String id, List<JournalEntry> all) {
    CaseFile grown = change.data().asCaseFile(id, all);
    Assessment after = Engine.assess(grown, latest(all), change.now());
    return new Derived(
        after, CaseAccessProjection.of(Engine.parties(grown, after), Engine.access(grown)));
  }

  /** Returns the current time, or the last entry's recorded time if clock skew makes that later. */
  public Instant latest(List<JournalEntry> all) {
    Instant last = all.get(all.size() - 1).stamp().recorded();
    return last.isAfter(change.now()) ? last : change.now();
  }

  /**
   * Creates a case from a referral.
   *
   * <p>The reference is allocated last, because concurrent referrals in the partnership block from
   * then until commit so that no number is skipped or duplicated. Validation does not depend on the
   * reference.
   */
  UpdatedCase refer(ReferralCommand.Refer refer) {
    String id = Ids.next(change.now());
    List<JournalEntry> admitted =
        CommandContext.requireAccepted(
            Engine.validate(
                change.data().asCaseFile(id, List.of()), change.proposal(referralEvents(refer))));
    Derived derived = derived(id, admitted);
    JournalWriter writer = change.writer();
    writer.begin(id, derived.after());
    new AssignmentNotifier(change, id, admitted, derived.after())
        .enqueue(admitted, Optional.empty());
    enqueueWebhooks(id, admitted, derived.after(), admitted);
    String reference = allocateReference();
    List<JournalEntry> all = new ArrayList<>(admitted);
    all.set(0, admitted.get(0).withEvent(new ReviewEvent.CaseOpened(reference)));
    Assessment after = derived.after().called(reference);
    ByteString head =
        writer.append(id, all, PartnershipData.Journal.empty().head(), change.caller().framework());
    change.data().markCreated(id);
    CaseRow row = writer.openCase(id, after, head, derived.openings(), change.data().calendar());
    return new UpdatedCase(row, all, after, head);
  }

  private static List<JournalEvent> referralEvents(ReferralCommand.Refer refer) {
    List<JournalEvent> what = new ArrayList<>();
    what.add(new ReviewEvent.CaseOpened(""));
    if (!refer.facts().isEmpty()) {
      what.add(new ReviewEvent.FactsRecorded(refer.facts()));
    }
    what.add(
        new ReviewEvent.ReviewOpened("review-1", refer.type(), refer.agency(), refer.answers()));
    return what;
  }

  private String allocateReference() {
    int year = LondonTime.dayOf(change.now()).getYear();
    long number = change.tx().cases().nextReference(change.partnership(), year);
    String beginning =
        PartnershipData.referencePrefix(change.partnership(), change.caller().framework());
    return String.format(Locale.ROOT, "%s-%d-%04d", beginning, year, number);
  }

  UpdatedCase onCase(CaseRow row, PartnershipData.Journal journal, CaseCommand command) {
    if (command instanceof ErasureCommand.Erase erase) {
      return new CaseEraser(this).erase(row, journal, erase);
    }
    if (command instanceof AgencyCommand.AskAgencies askAgencies) {
      return append(
          row,
          journal,
          new AgencyRequestEventMapper(change, row.id(), journal).eventsFor(askAgencies));
    }
    if (command instanceof ProgressCommand.SendNotice sendNotice) {
      return append(row, journal, List.of(new NoticeEventMapper(change, row).of(sendNotice)));
    }
    List<JournalEvent> actions = new ActionEventMapper(change, journal).eventsFor(command);
    if (!actions.isEmpty()) {
      return append(row, journal, actions);
    }
    List<JournalEvent> what = new ArrayList<>();
    if (command instanceof ReviewCommand.OpenReview openReview && !openReview.facts().isEmpty()) {
      what.add(new ReviewEvent.FactsRecorded(openReview.facts()));
    }
    JournalEvent event = toEvent(command, journal);
    what.add(event);
    if (event instanceof DecisionEvent.Agreed agreed && agreed.said().isPresent()) {
      // the agreement of the last required member also records the body's decision
      Optional<UpdatedCase> together =
          appendIfAccepted(row, journal, List.of(event, agreed.said().get()));
      if (together.isPresent()) {
        return together.get();
      }
    }
    return append(row, journal, what);
  }

  private JournalEvent toEvent(CaseCommand command, PartnershipData.Journal journal) {
    if (command instanceof ReviewCommand.RecordFacts recordFacts) {
      return new ReviewEvent.FactsRecorded(recordFacts.facts());
    }
    if (command instanceof AgencyCommand.NameAgencies nameAgencies) {
      return new AgencyEvent.AgenciesNamed(nameAgencies.review(), nameAgencies.agencies());
    }
    if (command instanceof AgencyCommand.RemindAgencies remindAgencies) {
      return new AgencyEvent.AgenciesAsked(
          remindAgencies.review(),
          remindAgencies.step(),
          remindAgencies.agencies(),
          Optional.empty(),
          true,
          Map.of());
    }
    if (command instanceof ProgressCommand.DoStep doStep) {
      return new ProgressEvent.StepDone(
          doStep.review(), doStep.step(), doStep.agency(), doStep.answer(), doStep.answers());
    }
    if (command instanceof DecisionCommand.Decide decide) {
      return new DecisionEvent.DecisionMade(
          decide.review(),
          decide.step(),
          decide.option(),
          decide.answers(),
          Optional.empty(),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.Endorse endorse) {
      return new DecisionEvent.EndorsementGiven(
          endorse.review(), endorse.step(), endorse.outcome(), endorse.answers());
    }
    if (command instanceof ReviewCommand.SetAside setAside) {
      return new SetAsideEventMapper(change).of(setAside);
    }
    return toOtherEvent(command, journal);
  }

  /**
   * Treats "right" as a confirmation when the chair or the business unit says it of a record that
   * awaits confirmation.
   */
  private RecordAnswered.Answer answer(
      CorrectionCommand.AnswerRecord answerRecord, PartnershipData.Journal journal) {
    boolean confirms =
        answerRecord.answer() == RecordAnswered.Answer.RIGHT
            && KnownEntry.upTo(Instant.MAX, journal.entries()).stream()
                .filter(
                    known -> known.place() == answerRecord.place() && known.awaitsConfirmation())
                .anyMatch(
                    known ->
                        change.caller().runs()
                            || known
                                .what()
                                .basedOnSitting()
                                .flatMap(Sitting::chair)
                                .equals(Optional.of(change.person())));
    return confirms ? RecordAnswered.Answer.CONFIRMED : answerRecord.answer();
  }

  private JournalEvent toOtherEvent(CaseCommand command, PartnershipData.Journal journal) {
    if (command instanceof ReviewCommand.OpenReview openReview) {
      long reviews =
          journal.entries().stream()
              .filter(e -> e.what() instanceof ReviewEvent.ReviewOpened)
              .count();
      return new ReviewEvent.ReviewOpened(
          "review-" + (reviews + 1), openReview.type(), openReview.agency(), openReview.answers());
    }
    if (command instanceof ProgressCommand.PlanDay planDay) {
      return new ProgressEvent.DayPlanned(planDay.review(), planDay.step(), planDay.on());
    }
    if (command instanceof ProgressCommand.Extend extend) {
      return new ProgressEvent.Extended(
          extend.review(),
          extend.step(),
          extend.rule(),
          extend.until(),
          Map.of("reason", new Value.Text(extend.reason())));
    }
    if (command instanceof DecisionCommand.RaiseDisagreement raiseDisagreement) {
      return new DecisionEvent.DisagreementRaised(
          raiseDisagreement.review(),
          raiseDisagreement.step(),
          Map.of("reason", new Value.Text(raiseDisagreement.reason())),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.EscalateDisagreement escalateDisagreement) {
      return new DecisionEvent.DisagreementEscalated(
          escalateDisagreement.review(),
          escalateDisagreement.step(),
          escalateDisagreement.rung(),
          Map.of("reason", new Value.Text(escalateDisagreement.reason())),
          Optional.empty());
    }
    if (command instanceof DecisionCommand.SettleDisagreement settleDisagreement) {
      return new DecisionEvent.DisagreementSettled(
          settleDisagreement.review(),
          settleDisagreement.step(),
          settleDisagreement.option(),
          settleDisagreement.answers(),
          Optional.empty(),
          Optional.empty());
    }
    if (command instanceof ScrutinyCommand.NoteScrutiny noteScrutiny) {
      return new ScrutinyEvent.ScrutinyNoted(noteScrutiny.note(), text(noteScrutiny.text()));
    }
    if (command instanceof ScrutinyCommand.AnswerChallenge answerChallenge) {
      return new ScrutinyEvent.ChallengeAnswered(
          answerChallenge.place(), text(answerChallenge.text()));
    }
    if (command instanceof CorrectionCommand.AnswerRecord answerRecord) {
      return new CorrectionEvent.RecordAnswered(
          answerRecord.place(),
          answer(answerRecord, journal),
          answerRecord.text().map(CaseCommandHandler::text).orElse(Map.of()));
    }
    if (command instanceof DecisionCommand.Agree agree) {
      Map<String, Value> answers = new HashMap<>(agree.answers());
      agree.reason().ifPresent(reason -> answers.put("reason", new Value.Text(reason)));
      return new DecisionEvent.Agreed(
          agree.review(), agree.step(), agree.act(), agree.to(), agree.until(), answers);
    }
    CorrectionCommand.Correct correct = (CorrectionCommand.Correct) command;
    return new CorrectionEvent.Corrected(
        correct.place(), correct.field(), Map.of(correct.field(), correct.value()));
  }

  private static Map<String, Value> text(String text) {
    return Map.of(ScrutinyEvent.ScrutinyNoted.TEXT, new Value.Text(text));
  }
}
