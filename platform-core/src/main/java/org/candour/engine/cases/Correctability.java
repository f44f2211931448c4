package org.candour.engine.cases;

import java.util.Optional;
import java.util.Set;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.CaseMigrationEvent.CaseMigrated;
import org.candour.domain.journal.CommentEvent;
import org.candour.domain.journal.CommissionEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DecisionEvent.AttendanceCorrected;
import org.candour.domain.journal.DelayEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.NoteEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewEvent.CaseOpened;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.assessment.Assessment;

/** Says which parts of an entry can be corrected. The validator and the pages both ask it. */
public record Correctability(JournalEvent event, Assessment assessment) {
  /**
   * A kind that is not listed cannot be corrected at all. {@link #refusal} limits some that are.
   */
  private static final Set<Class<? extends JournalEvent>> ALLOWED =
      Set.of(
          AccessEvent.AccessRequested.class,
          AccessEvent.AccessRevoked.class,
          AccessEvent.AccessGranted.class,
          AccessEvent.AccessRefused.class,
          AccessEvent.AccessDecisionApproved.class,
          AccessEvent.ConflictDeclared.class,
          AccessEvent.ConflictEnded.class,
          AccessEvent.DeclarationsMade.class,
          AccessEvent.InviteeJoined.class,
          AccessEvent.RepresentativeAdded.class,
          AccessEvent.RepresentativeRemoved.class,
          ActionPlanEvent.ActionAgreed.class,
          ActionPlanEvent.ActionAnswered.class,
          ActionPlanEvent.ActionChanged.class,
          ActionPlanEvent.ActionReported.class,
          ActionPlanEvent.ActionTimeDeclined.class,
          ActionPlanEvent.ActionTimeRequested.class,
          ActionPlanEvent.ActionsReminded.class,
          ActionPlanEvent.ImpactCheckBooked.class,
          ActionPlanEvent.ImpactChecked.class,
          ActionPlanEvent.MeasureSet.class,
          ActionPlanEvent.RecommendationAnswered.class,
          ActionPlanEvent.Recommended.class,
          AgencyEvent.AgenciesAsked.class,
          AgencyEvent.AgenciesNamed.class,
          CommentEvent.CommentAnswered.class,
          CommentEvent.DraftCirculated.class,
          CommentEvent.DraftCommented.class,
          CommentEvent.DraftSentToAgency.class,
          CommentEvent.FactCheckDeclined.class,
          CommentEvent.FactCheckProposed.class,
          CommissionEvent.CandidateRecorded.class,
          CommissionEvent.CostRecorded.class,
          CommissionEvent.ReviewerAsked.class,
          CommissionEvent.ReviewerReplied.class,
          ContactEvent.ContactMade.class,
          ContactEvent.ContactNoted.class,
          ContactEvent.PromiseClosed.class,
          ContactEvent.PromiseMade.class,
          Corrected.class,
          CorrectionEvent.MeetingRecordAnswered.class,
          DecisionEvent.MemberAgreed.class,
          AttendanceCorrected.class,
          DecisionEvent.DecisionMade.class,
          DecisionEvent.DisagreementEscalated.class,
          DecisionEvent.DisagreementRaised.class,
          DecisionEvent.DisagreementSettled.class,
          DecisionEvent.EndorsementGiven.class,
          DelayEvent.DelayEnded.class,
          DelayEvent.DelayReviewed.class,
          DelayEvent.DelayStarted.class,
          DisclosureEvent.MatchesConfirmed.class,
          ValuesErased.class,
          FileEvent.FileAttached.class,
          FurtherReferralEvent.FactsReferred.class,
          FurtherReferralEvent.PersonReferred.class,
          FurtherReferralEvent.ReferralAdded.class,
          LearningEvent.FindingRecorded.class,
          LearningEvent.LearningShared.class,
          LearningEvent.ParticipantAdded.class,
          LogEvent.LogEntryAdded.class,
          LogEvent.TaskChased.class,
          LogEvent.ToDoClosed.class,
          LogEvent.ToDoSet.class,
          NoteEvent.CaseNoteAdded.class,
          ProceedingsEvent.ProceedingsUpdated.class,
          ProgressEvent.StepDatePlanned.class,
          ProgressEvent.DeadlineExtended.class,
          ProgressEvent.NoticeSent.class,
          ProgressEvent.PackSent.class,
          ProgressEvent.DecisionUnscheduled.class,
          ProgressEvent.DecisionDeferred.class,
          ProgressEvent.DecisionScheduled.class,
          ProgressEvent.StepDone.class,
          QuestionEvent.QuestionReplied.class,
          ReturnEvent.ColleagueProposed.class,
          ReturnEvent.MoreTimeRequested.class,
          ReturnEvent.ReturnClosed.class,
          ReturnEvent.ReturnProposalAnswered.class,
          ReturnEvent.ReturnRestricted.class,
          ReturnEvent.ReturnUploaded.class,
          CaseOpened.class,
          ReviewEvent.CasePassedOn.class,
          ReviewEvent.CaseVoided.class,
          ReviewEvent.FactsRecorded.class,
          ReviewEvent.ReferralTakenOn.class,
          ReviewEvent.ReviewEndedEarly.class,
          ReviewOpened.class,
          ScrutinyEvent.ChallengeAnswered.class,
          ScrutinyEvent.DecisionChallenged.class,
          ScrutinyEvent.DecisionReopened.class,
          ScrutinyEvent.ScrutinyNoted.class);

  /**
   * Whether an answer, {@link Corrected#HAPPENED} or {@link Corrected#WITHDRAWN} can be corrected.
   */
  public boolean allows(String field) {
    return !isBookkeeping() && refusal(field).isEmpty();
  }

  /** Whether an answer can be replaced. The version of a document that an entry names cannot. */
  public boolean allows(Field answer) {
    return answer.kind() != FieldKind.DOCUMENT && allows(answer.id());
  }

  /** Whether correcting it would have no effect. */
  boolean isBookkeeping() {
    return event instanceof Corrected
        || event instanceof ValuesErased
        || event instanceof AttendanceCorrected
        || event instanceof CaseOpened;
  }

  Optional<Reason> refusal(String field) {
    if (event instanceof RetentionEvent) {
      return Optional.of(
          Reason.integrity("place", "Entries about legal holds and erasure cannot be corrected.")
              .withRemedy("Lift the legal hold, or place a new one."));
    }
    if (event instanceof AuditEvent) {
      return Optional.of(
          Reason.integrity("place", "An audit cannot be corrected in the history.")
              .withRemedy("Make the change under “Audit” instead."));
    }
    if (event instanceof FamilyEvent) {
      return Optional.of(
          Reason.integrity("place", "The family’s details cannot be corrected in the history.")
              .withRemedy("Change or remove the person in the family instead."));
    }
    if (event instanceof ContactEvent.ContactDetailsRecorded
        || event instanceof ContactEvent.FamilyContactNamed) {
      return Optional.of(
          Reason.integrity("place", "Contact details cannot be corrected in the history.")
              .withRemedy("Change them on the family contact page instead."));
    }
    if (ContactPauseValidator.handles(event)) {
      return Optional.of(
          Reason.integrity("place", "A pause in contact cannot be corrected in the history.")
              .withRemedy("Change or end the pause, or record a new one."));
    }
    if (event instanceof FurtherReferralEvent && !field.equals(Corrected.WITHDRAWN)) {
      return Optional.of(
          Reason.integrity("field", "A further referral is kept as it was sent.")
              .withRemedy("Change the case details or the family, or add a note."));
    }
    if ((event instanceof ReturnEvent
            || event instanceof QuestionEvent.QuestionReplied
            || event instanceof ProceedingsEvent
            || event instanceof DelayEvent)
        && !field.equals(Corrected.WITHDRAWN)) {
      return Optional.of(
          Reason.integrity("field", "This entry cannot be changed in the history.")
              .withRemedy("Withdraw it and record it again."));
    }
    if (event instanceof ContactEvent && !field.equals(Corrected.WITHDRAWN)) {
      return Optional.of(
          Reason.integrity("field", "A record of contact cannot be changed.")
              .withRemedy("Withdraw it and record it again."));
    }
    if (event instanceof CommissionEvent.ReviewerAppointed
        || event instanceof CommissionEvent.ReviewerRemoved) {
      return Optional.of(
          Reason.integrity("place", "A reviewer’s appointment cannot be corrected in the history.")
              .withRemedy("End the appointment, or make a new one."));
    }
    if (event instanceof CommissionEvent && event.answers().containsKey(field)) {
      return Optional.of(
          Reason.integrity("field", "The answers in this entry cannot be changed.")
              .withRemedy("Withdraw the entry and record it again."));
    }
    if (event instanceof LearningEvent learning
        && !(field.equals(Corrected.WITHDRAWN) && learning.canBeWithdrawn())
        && !(learning instanceof LearningEvent.FindingRecorded
            && field.equals(LearningEvent.FINDING))) {
      return Optional.of(
          Reason.integrity("field", "This entry cannot be changed in the history.")
              .withRemedy(
                  learning.canBeWithdrawn()
                      ? "Withdraw it and record it again."
                      : "Change it on the Actions and learning tab."));
    }
    if (event instanceof ProposalEvent) {
      return Optional.of(
          Reason.integrity("place", "A proposal cannot be corrected in the history.")
              .withRemedy("Change or remove it on the Actions and learning tab."));
    }
    if (event instanceof PublicationEvent) {
      return Optional.of(
          Reason.integrity("place", "The history of a publication cannot be corrected.")
              .withRemedy("Publish a corrected edition, or withdraw the publication."));
    }
    if (ScrutinyAuditValidator.isFixed(event, assessment)) {
      return Optional.of(
          Reason.integrity("place", "A scrutineer’s audit cannot be corrected in the history.")
              .withRemedy(
                  "The scrutineer can change a draft on the audit’s pages. A submitted report is final."));
    }
    if (event instanceof ReportEvent) {
      return Optional.of(
          Reason.integrity("place", "The history of a report cannot be corrected.")
              .withRemedy("Edit the report and send it for sign-off again."));
    }
    if (event instanceof CaseMigrated) {
      return Optional.of(
          Reason.integrity("place", "A move to another policy version cannot be withdrawn.")
              .withRemedy("Publish a corrected version and move the case to it."));
    }
    if (!ALLOWED.contains(event.getClass())) {
      return Optional.of(
          Reason.integrity("place", "That entry cannot be corrected in the history."));
    }
    if (event.attachedFile().isPresent() && event.answers().containsKey(field)) {
      return Optional.of(
          Reason.integrity("field", "An attached file cannot be changed or renamed.")
              .withRemedy("Attach the correct file as a new version, or withdraw this one."));
    }
    return field.equals(Corrected.WITHDRAWN) ? refusalOfWithdrawal() : Optional.empty();
  }

  private Optional<Reason> refusalOfWithdrawal() {
    boolean never =
        event instanceof CaseOpened
            || event instanceof ReviewOpened
            || event instanceof Corrected
            || event instanceof AttendanceCorrected;
    if (never) {
      return Optional.of(
          Reason.integrity(
                  "field",
                  "You cannot withdraw a correction, or the entry that opened a case or review.")
              .withRemedy(
                  event instanceof CaseOpened || event instanceof ReviewOpened
                      ? "Close it under Manage case instead."
                      : "Make a further correction instead."));
    }
    if (event instanceof ValuesErased) {
      return Optional.of(
          Reason.integrity("field", "An erasure is permanent and cannot be withdrawn."));
    }
    return Optional.empty();
  }
}
