package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.review.Drafts.editable;
import static org.candour.config.review.Drafts.parsed;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.candour.config.PolicyFixtures;
import org.candour.config.calendar.BankHolidays;
import org.candour.domain.body.Actor;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Appointments;
import org.candour.domain.body.appointment.HoldsSeat;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.framework.Mergers;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.dryrun.CaseDifference;
import org.candour.engine.dryrun.VersionTrial;
import org.junit.jupiter.api.Test;

class MergerOfLiveCaseTest {
  private static final String BASE = PolicyFixtures.template("children").text();
  private static final Framework BEFORE = parsed(BASE).framework().orElseThrow();
  private static final LocalDate MERGER = LocalDate.of(2026, 10, 1);
  private static final Instant REFERRED = Instant.parse("2026-09-07T09:00:00Z");
  private static final String MERGED =
      new OrganisationMerge("hospitals", "care-board").applyTo(editable(BASE), "").text();

  /** Returns who owes the hospitals' open return under another policy. */
  private static List<String> heirs(String draft) {
    FrameworkHistory history = new FrameworkHistory(List.of(BEFORE));
    JournalSubject subject = JournalSubject.ofCase("case");
    EntryMetadata metadata =
        new EntryMetadata(
            new AtInstant(REFERRED),
            REFERRED,
            new Actor(new PersonId("manager"), ""),
            EntryBasis.ACT,
            1,
            1);
    List<JournalEvent> events =
        List.of(
            new ReviewEvent.CaseOpened("NP-2026-0001"),
            new ReviewEvent.ReviewOpened("review-1", "rapid-review", "council", Map.of()),
            new AgencyEvent.AgenciesNamed("review-1", Set.of("hospitals", "care-board")));
    CaseFile caseFile =
        new CaseFile(
            subject,
            IntStream.range(0, events.size())
                .mapToObj(
                    i ->
                        new JournalEntry(subject, i + 1L, metadata, events.get(i), Verdict.plain()))
                .toList(),
            history,
            BankHolidays.of(BEFORE.bankHolidays()),
            new Appointments(List.of()));
    return VersionTrial.draft(history, parsed(draft).framework().orElseThrow())
        .runOn(caseFile, REFERRED.plusSeconds(60))
        .differences()
        .stream()
        .map(CaseDifference::owes)
        .toList();
  }

  @Test
  void theDryRunNamesWhoOwesAnOpenReturn() {
    assertThat(heirs(MERGED)).containsOnly("The integrated care board (formerly Hospitals)");
    assertThat(
            heirs(
                BASE.replace(
                    "hospitals: { name: Hospitals }",
                    "trust: { name: The trust, follows: Hospitals }")))
        .containsOnly("The trust (formerly Hospitals)");
    assertThat(heirs(Drafts.remove(BASE, "agencies.hospitals")))
        .isNotEmpty()
        .allMatch(heir -> heir.contains("has no successor"));
  }

  @Test
  void peopleActForBothOrganisationsFromTheDayOfTheMerger() {
    FrameworkHistory history =
        new FrameworkHistory(
            List.of(BEFORE, parsed(MERGED).framework().orElseThrow().withVersion(2, MERGER)));
    PersonId nurse = new PersonId("nurse");
    PersonId lead = new PersonId("lead");
    HoldsSeat seat = new HoldsSeat("safeguarding-partners", "health");
    Appointments all =
        new Appointments(
            Mergers.appointments(
                history,
                List.of(
                    new Appointment(
                        nurse,
                        "hospitals",
                        seat,
                        BEFORE.inForceFrom(),
                        Optional.of(MERGER.plusDays(9))),
                    new Appointment(
                        lead,
                        "care-board",
                        new WorksFor("care-board"),
                        BEFORE.inForceFrom(),
                        Optional.empty()))));

    assertThat(all.agenciesOf(lead, MERGER.minusDays(1))).containsExactly("care-board");
    assertThat(all.agenciesOf(lead, MERGER)).containsExactlyInAnyOrder("care-board", "hospitals");
    assertThat(all.to(seat, MERGER)).extracting(Appointment::agency).contains("care-board");
    assertThat(all.agenciesOf(nurse, MERGER.plusDays(10))).isEmpty();
  }
}
