package org.candour.domain.journal;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.storage.Stored;

/**
 * An event recorded in a journal. Each feature declares its events in its own sub-interface, and
 * every event needs a {@link Stored} name.
 *
 * <p>Events refer to steps, options, facts and reviews by id only. Free-form answers are values,
 * which the single write path replaces with salted hashes if they are personal.
 */
public sealed interface JournalEvent
    permits AccessEvent,
        ActionPlanEvent,
        AgencyEvent,
        AgendaEvent,
        AppointmentEvent,
        AttendanceEvent,
        AuditEvent,
        BusinessEvent,
        CalendarEvent,
        CaseLinkEvent,
        DelayEvent,
        CaseMigrationEvent,
        CommentEvent,
        CommissionEvent,
        ContactEvent,
        CorrectionEvent,
        DisclosureEvent,
        DutyEvent,
        ErasureEvent,
        FamilyEvent,
        FileEvent,
        FurtherReferralEvent,
        InvitationEvent,
        LearningEvent,
        LeadEvent,
        LogEvent,
        MeetingEvent,
        MinutesEvent,
        HistoryEvent,
        OrganisationEvent,
        NoteEvent,
        PersonEvent,
        PolicyEvent,
        PrivacyEvent,
        ProceedingsEvent,
        ProposalEvent,
        ProtectionEvent,
        PublicationEvent,
        PublicReferralEvent,
        QuestionEvent,
        ReportEvent,
        RestoreEvent,
        RetentionEvent,
        ReviewEvent,
        SamplingEvent,
        ScrutinyAuditEvent,
        ScrutinyEvent,
        StepEvent,
        TargetEvent,
        WebhookEvent {
  /** Returns the event's answers by field id. */
  default Map<String, Value> answers() {
    return Map.of();
  }

  /** Returns a text answer, or an empty string if it is missing or erased. */
  default String textOf(String key) {
    return Optional.ofNullable(answers().get(key)).flatMap(Value::asText).orElse("");
  }

  /** Returns an answer for display: empty if it is missing, and "Erased" once it is erased. */
  default String displayTextOf(String key) {
    return Optional.ofNullable(answers().get(key)).map(Value::displayText).orElse("");
  }

  /** Returns a copy with these answers. Used to extract and restore personal values. */
  default JournalEvent withAnswers(Map<String, Value> answers) {
    return EventCopier.withAnswers(this, answers);
  }

  /**
   * Returns the form to store, in which any typed text is among the answers, where it can be
   * erased.
   */
  default JournalEvent asStored() {
    return this;
  }

  /** Reverses {@link #asStored}, once the personal values have been filled in. */
  default JournalEvent asRead() {
    return this;
  }

  /** Returns the sitting at which this happened, if any. */
  default Optional<Sitting> basedOnSitting() {
    return Optional.empty();
  }

  /** Returns the attached file, if any. */
  default Optional<AttachedFile> attachedFile() {
    return Optional.empty();
  }
}
