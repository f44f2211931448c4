package org.candour.engine.people;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.AppointmentEvent.Appointed;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded;
import org.candour.domain.journal.CalendarEvent.CalendarChangeDecided;
import org.candour.domain.journal.CalendarEvent.DaysClosed;
import org.candour.domain.journal.CalendarEvent.DaysReopened;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.ErasureEvent.ValuesErased;
import org.candour.domain.journal.HistoryEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.OrganisationEvent;
import org.candour.domain.journal.PersonEvent;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.journal.PrivacyDetail;
import org.candour.domain.journal.PrivacyEvent;
import org.candour.domain.journal.PublicReferralEvent;
import org.candour.domain.journal.RetentionEvent;
import org.candour.domain.journal.SamplingEvent.SampleDrawn;
import org.candour.domain.journal.WebhookEvent.WebhookSwitched;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.cases.ReferralValidator;
import org.candour.engine.log.LogContent;
import org.candour.engine.retention.RetentionValidator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.ErasureValidator;
import org.candour.engine.validation.KnownEntry;
import org.candour.engine.validation.ValidationResult;

/** Validates the events of a partnership's own journal. */
record PeopleEventValidator(PeopleContext context, ValidationResult result) {
  private static final Field NAME = Field.ofPersonal(PersonNamed.NAME, "Name", FieldKind.TEXT);
  private static final Field HISTORY_REASON =
      Field.ofPersonal(HistoryEvent.HistoryRemoved.REASON, "Reason", FieldKind.NARRATIVE);

  void validate(JournalEvent event) {
    if (event instanceof PersonNamed personNamed) {
      validatePerson(personNamed);
    } else if (event instanceof Appointed appointed) {
      validateAppointment(appointed);
    } else if (event instanceof AppointmentEnded appointmentEnded) {
      validateEnd(appointmentEnded);
    } else if (event instanceof OrganisationEvent.OrganisationRecorded organisation) {
      new OrganisationValidator(context, result).validate(organisation);
    } else if (event instanceof LogEvent.TaskChased chased) {
      if (!context.isBusinessUnit()) {
        result.addViolation(Reason.authority("Only the business unit can chase a task."));
      }
      LogContent.problemsOfChase(chased, LondonTime.dayOf(context.proposal().now()))
          .forEach(result::addViolation);
    } else if (event instanceof HistoryEvent history) {
      validateHistory(history);
    } else if (event instanceof WebhookSwitched) {
      if (!context.isBusinessUnit()) {
        result.addViolation(
            Reason.authority("Only the business unit can manage integrations.")
                .withRemedy("Ask the business unit to do it."));
      }
    } else if (event instanceof PublicReferralEvent) {
      boolean ownConflict =
          event instanceof PublicReferralEvent.ReferralConflictRecorded conflict
              && conflict.conflicted()
              && conflict.person().equals(context.proposal().by().person());
      if (!ownConflict && !context.isBusinessUnit()) {
        result.addViolation(
            Reason.authority("Only the business unit can manage public referrals."));
      }
    } else if (event instanceof PersonEvent.SessionsEnded ended) {
      result.addViolation(checkMayEndSessions(ended.person()));
    } else if (event instanceof PrivacyEvent.PrivacyNoticeSaved notice) {
      validatePrivacyNotice(notice);
    } else if (event instanceof SampleDrawn sampleDrawn) {
      SampleValidator.validate(sampleDrawn, context, result);
    } else if (event instanceof DaysClosed
        || event instanceof DaysReopened
        || event instanceof CalendarChangeDecided) {
      context.closureValidator().validate(event, result);
    } else if (event instanceof ValuesErased valuesErased) {
      ErasureValidator.validate(
          valuesErased,
          context.isBusinessUnit(),
          context.proposal().basis(),
          context.people().journal(),
          result);
      if (context.isBusinessUnit()) {
        RetentionValidator.heldAmong(valuesErased, people().entries().values())
            .forEach(result::addViolation);
      }
    } else if (event instanceof RetentionEvent retentionEvent) {
      new RetentionValidator(context.authority(), context.proposal(), result)
          .validate(
              retentionEvent,
              policy ->
                  retentionEvent
                      .person()
                      .flatMap(person -> people().retentionStatus(person, policy)));
    } else if (event instanceof Corrected corrected) {
      validateWithdrawal(corrected);
    } else if (!new InvitedPersonValidator(context, result).validateIfHandled(event)
        && !new PolicyChangeValidator(context, result).validateIfHandled(event)) {
      result.addViolation(
          Reason.integrity("what", "This must be recorded against a case or a group."));
    }
  }

  /** A partnership has no say over a person who has left it, or who belongs only to another. */
  private Optional<Reason> checkMayEndSessions(PersonId person) {
    if (!context.isBusinessUnit()) {
      return Optional.of(Reason.authority("Only the business unit can end a person’s sessions."));
    }
    if (context.proposal().basis() == EntryBasis.REPORT) {
      return Optional.of(
          Reason.integrity("basis", "Ending sessions cannot be recorded as a past event."));
    }
    if (context.isCaller(person)) {
      return Optional.of(
          Reason.integrity("person", "You cannot end your own sessions here.")
              .withRemedy(
                  "Use “Where you are signed in”, or ask a colleague in the business unit."));
    }
    return context.authority().appointments().heldBy(person, context.today()).isEmpty()
        ? Optional.of(
            Reason.integrity("person", "Select a person who has a role in this partnership today."))
        : Optional.empty();
  }

  private PersonRecords people() {
    return PersonRecords.in(context.people().journal());
  }

  private void validatePerson(PersonNamed personNamed) {
    result.addViolation(context.checkMayManagePeople());
    result.addViolation(
        new AccountChangeValidator(context, result).checkIsOwnId(personNamed.person()));
    Value name = personNamed.answers().getOrDefault(PersonNamed.NAME, new Value.NotKnown()).open();
    if (!(name instanceof Value.Text text) || text.text().isBlank()) {
      result.addViolation(Reason.input(PersonNamed.NAME, "Enter the person’s name."));
    } else {
      result.addViolation(NAME.validate(name));
    }
    Value address =
        personNamed.answers().getOrDefault(PersonNamed.ADDRESS, new Value.NotKnown()).open();
    if (address instanceof Value.Text text && !WorkEmailAddress.isValid(text.text())) {
      result.addViolation(
          Reason.input(PersonNamed.ADDRESS, WorkEmailAddress.WRONG)
              .withRemedy("Enter only the address, without their name."));
    }
    if (!new InvitedPersonValidator(context, result).isInvited(personNamed.person())) {
      result.addViolation(InvitedPersonValidator.checkAccountId(personNamed.person()));
    }
  }

  private void validateAppointment(Appointed appointed) {
    result.addViolation(context.checkMayAppoint(appointed.holding()));
    result.addViolation(checkNotSelf(appointed.person()));
    result.addViolation(
        new AccountChangeValidator(context, result).checkIsOwnId(appointed.person()));
    Roster roster = context.roster();
    if (!roster.knows(appointed.person())) {
      result.addViolation(
          Reason.integrity("person", "No person in this partnership has that ID.")
              .withRemedy("Check the ID, or add the person first."));
    }
    if (roster.appointment(appointed.appointment()).isPresent()) {
      result.addViolation(Reason.integrity("appointment", "This appointment already exists."));
    }
    if (context.before().founding() && !context.authority().isBusinessUnit(appointed.holding())) {
      result.addViolation(
          Reason.authority("The first people in a partnership must have a business unit role.")
              .withRemedy("They can then add other people."));
    }
    Appointment proposed =
        new Appointment(
            appointed.person(),
            appointed.agency(),
            appointed.holding(),
            appointed.from(),
            appointed.until());
    checkAgainstFramework(
        roster.includingReservedExcept(Optional.empty()), proposed, appointed.answers());
    flagIfLate(appointed.from(), "It started on ");
  }

  /** Validates the appointment against the framework and the other current appointments. */
  private void checkAgainstFramework(
      Appointments others, Appointment proposed, Map<String, Value> declared) {
    Map<String, Value> answers = new HashMap<>(declared);
    answers.remove(ReferralValidator.WHY);
    Nomination nomination =
        new Nomination(
            context.framework(), others, proposed, new Facts(answers), context.proposal().why());
    new AppointmentValidator(nomination, result).validate();
  }

  private Optional<Reason> checkNotSelf(PersonId person) {
    return context.isCaller(person)
        ? Optional.of(
            Reason.authority("You cannot give yourself a role or extend your own appointment.")
                .withRemedy("Ask a colleague in the business unit to do it."))
        : Optional.empty();
  }

  /** Late recording is flagged, never refused. It gives no authority for earlier acts. */
  private void flagIfLate(LocalDate day, String began) {
    if (day.isBefore(context.today())) {
      result.flagLate(
          began
              + LondonTime.format(day)
              + " and was recorded on "
              + LondonTime.format(context.today())
              + ".");
    }
  }

  private Optional<AppointmentStatus> requireAppointment(String id) {
    Optional<AppointmentStatus> held = context.roster().appointment(id).filter(h -> !h.withdrawn());
    if (held.isEmpty()) {
      result.addViolation(
          Reason.integrity("appointment", "That appointment could not be found.")
              .withRemedy("Select one of this partnership’s appointments."));
    }
    return held;
  }

  private void validateEnd(AppointmentEnded appointmentEnded) {
    requireAppointment(appointmentEnded.appointment())
        .ifPresent(
            status -> {
              result.addViolation(mayEnd(status.appointment().holding()));
              validateEndDate(appointmentEnded, status.appointment());
              flagIfLate(appointmentEnded.until(), "It ended on ");
              requireBusinessUnitRemains(
                  status,
                  appointmentEnded.atOnce() || appointmentEnded.until().isBefore(context.today())
                      ? context.today()
                      : appointmentEnded.until().plusDays(1));
            });
  }

  /** The business unit may always end an appointment. */
  private Optional<Reason> mayEnd(Holding holding) {
    return context.isBusinessUnit() ? Optional.empty() : context.checkMayAppoint(holding);
  }

  private void validateEndDate(AppointmentEnded appointmentEnded, Appointment appointment) {
    if (appointmentEnded.until().isBefore(appointment.from())) {
      result.addViolation(
          Reason.integrity(
                  "until",
                  "It starts on "
                      + LondonTime.format(appointment.from())
                      + ", so it cannot end on "
                      + LondonTime.format(appointmentEnded.until())
                      + ".")
              .withRemedy("If the appointment was made by mistake, withdraw it."));
    } else if (appointmentEnded.atOnce()
        ? over(appointment)
        : appointment.until().filter(u -> !appointmentEnded.until().isBefore(u)).isPresent()) {
      result.addViolation(
          Reason.integrity(
                  "until",
                  "It already ends on "
                      + appointment.until().map(LondonTime::format).orElse("that date")
                      + ".")
              .withRemedy(
                  "Enter an earlier date. To extend it, add a new appointment starting the"
                      + " next day."));
    }
    if (appointmentEnded.atOnce() && !appointmentEnded.until().equals(context.today())) {
      result.addViolation(
          Reason.integrity("until", "An appointment that ends immediately must end today.")
              .withRemedy("Leave the date blank, or end the appointment on a set date instead."));
    }
  }

  private boolean over(Appointment appointment) {
    return !appointment.isActiveAt(context.now())
        && appointment.from().compareTo(context.today()) <= 0;
  }

  /** The business unit must never be left empty, or no one could appoint a successor. */
  private void requireBusinessUnitRemains(AppointmentStatus status, LocalDate day) {
    Authority authority = context.authority();
    if (!authority.isBusinessUnit(status.appointment().holding())) {
      return;
    }
    boolean others =
        context
            .roster()
            .appointmentsExcept(Optional.of(status.id()))
            .at(context.now())
            .all()
            .stream()
            .anyMatch(a -> authority.isBusinessUnit(a.holding()) && a.isActiveOn(day));
    if (!others) {
      result.addViolation(
          Reason.integrity(
                  "appointment",
                  "This would leave no one in the business unit on "
                      + LondonTime.format(day)
                      + " to manage people and roles.")
              .withRemedy("Add another person to the business unit first."));
    }
  }

  private void validateWithdrawal(Corrected corrected) {
    Optional<KnownEntry> known = context.people().journal().find(corrected.sequence());
    boolean correctable =
        known
            .map(k -> k.event() instanceof Appointed || k.event() instanceof AppointmentEnded)
            .orElse(false);
    if (!correctable || !corrected.field().equals(Corrected.WITHDRAWN)) {
      result.addViolation(
          Reason.integrity(
                  "place", "You can only withdraw an entry that starts or ends an appointment.")
              .withRemedy("Withdraw the entry that is wrong, then record the correct details."));
    } else if (known.get().withdrawn()) {
      result.addViolation(Reason.integrity("place", "That entry has already been withdrawn."));
    } else if (known.get().event() instanceof Appointed made) {
      validateAppointmentWithdrawal(made);
      if (corrected.answers().getOrDefault("reason", new Value.Text("")).displayText().isBlank()) {
        result.addViolation(Reason.input("reason", "Enter why the appointment is withdrawn."));
      }
    } else {
      validateRestoration(corrected.sequence(), (AppointmentEnded) known.get().event());
    }
  }

  private void validateAppointmentWithdrawal(Appointed made) {
    result.addViolation(mayEnd(made.holding()));
    requireAppointment(made.appointment())
        .ifPresent(status -> requireBusinessUnitRemains(status, context.today()));
  }

  /** Withdrawing its end restores an appointment, which is validated as if it were new. */
  private void validateRestoration(long sequence, AppointmentEnded end) {
    requireAppointment(end.appointment())
        .ifPresent(
            status -> {
              result.addViolation(context.checkMayAppoint(status.appointment().holding()));
              result.addViolation(checkNotSelf(status.appointment().person()));
              Appointment then =
                  context.without(sequence).appointment(status.id()).orElseThrow().appointment();
              checkAgainstFramework(
                  context.roster().includingReservedExcept(Optional.of(status.id())),
                  then,
                  status.declared());
            });
  }

  /** Validates the events about imported history. */
  private void validateHistory(HistoryEvent event) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can import or remove history.")
              .withRemedy("Ask the business unit to do it."));
    }
    if (event instanceof HistoryEvent.HistoryRemoved) {
      Value reason = event.answers().getOrDefault(HISTORY_REASON.id(), new Value.NotKnown()).open();
      if (reason instanceof Value.Text text && !text.text().isBlank()) {
        result.addViolation(HISTORY_REASON.validate(reason));
      } else {
        result.addViolation(Reason.input(HISTORY_REASON.id(), "Enter why you are removing it."));
      }
    }
  }

  /** Validates a privacy notice. An incomplete one is accepted, and says what it lacks. */
  private void validatePrivacyNotice(PrivacyEvent.PrivacyNoticeSaved notice) {
    if (!context.isBusinessUnit()) {
      result.addViolation(
          Reason.authority("Only the business unit can change the privacy notice."));
      return;
    }
    for (PrivacyDetail detail : PrivacyDetail.values()) {
      Value answer = notice.answers().get(detail.key());
      if (answer != null) {
        result.addViolation(checkNoticeAnswer(detail, answer.open()));
      }
    }
  }

  private static Optional<Reason> checkNoticeAnswer(PrivacyDetail detail, Value answer) {
    if (TextInput.length(answer.displayText()) > PrivacyDetail.MAX_LENGTH) {
      return Optional.of(
          Reason.input(
              detail.key(), "“" + detail.label() + "” must be 2,000 characters or fewer."));
    }
    FieldKind kind =
        detail == PrivacyDetail.FULL_NOTICE ? FieldKind.WEB_ADDRESS : FieldKind.NARRATIVE;
    return Field.ofPersonal(detail.key(), detail.label(), kind).validate(answer);
  }
}
