package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AgencyEvent.AgenciesAsked;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Finds the requests for a return that are known to have reached no one. Their lateness is the
 * business unit's, and not the agency's.
 */
record UnreachedAgencies(CaseFile caseFile, Journal journal) {

  /** Whether the request reached no one when it was made, and still had not by the end of a day. */
  boolean includes(ReviewStepKey step, String agency, LocalDate day) {
    return journal
        .activeEntries(AgenciesAsked.class)
        .filter(
            entry ->
                request(entry.event(), step, agency)
                    .filter(asked -> asked.answers().containsKey(AgenciesAsked.REACHED_NO_ONE))
                    .isPresent())
        .filter(entry -> !entry.happened().day().isAfter(day))
        .findFirst()
        .filter(unsent -> !wasToldSince(unsent, step, agency, day))
        .filter(unsent -> !gainedStaff(agency, unsent.happened().day(), day))
        .isPresent();
  }

  private static Optional<AgenciesAsked> request(
      JournalEvent event, ReviewStepKey step, String agency) {
    return event instanceof AgenciesAsked asked
            && step.equals(new ReviewStepKey(asked.review(), asked.step()))
            && asked.agencies().contains(agency)
        ? Optional.of(asked)
        : Optional.empty();
  }

  /** A new contact is sent the request, and a chase repeats it. */
  private boolean wasToldSince(
      KnownEntry unsent, ReviewStepKey step, String agency, LocalDate day) {
    return journal
        .active()
        .filter(entry -> entry.sequence() > unsent.sequence())
        .filter(entry -> !entry.happened().day().isAfter(day))
        .map(KnownEntry::event)
        .anyMatch(
            event ->
                (event instanceof AccessEvent.RepresentativeAdded added
                        && added.agency().equals(agency))
                    || request(event, step, agency).filter(AgenciesAsked::again).isPresent());
  }

  /** Anyone who joins an agency that has no contact is given its task. */
  private boolean gainedStaff(String agency, LocalDate first, LocalDate last) {
    return caseFile.appointments().all().stream()
        .filter(held -> held.agency().equals(agency))
        .filter(held -> !held.from().isBefore(first) && !held.from().isAfter(last))
        .anyMatch(this::canAnswer);
  }

  private boolean canAnswer(Appointment held) {
    return caseFile
        .authorityAt(LondonTime.startOf(held.from()))
        .partnershipWidePost(held.person())
        .isEmpty();
  }
}
