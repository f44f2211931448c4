package org.candour.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.journal.JournalFormat;
import org.candour.domain.body.Actor;
import org.candour.domain.journal.CorrectionEvent.Corrected;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.RestoreEvent;
import org.candour.domain.journal.Verdict;
import org.candour.domain.rule.Reason;
import org.candour.engine.CaseScenario;
import org.candour.engine.Engine;
import org.candour.engine.Northshire;
import org.candour.engine.PeopleEngine;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.cases.Correctability;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.people.PeopleFile;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.PartnershipEntryFormatter;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The validators and formatters choose by {@code instanceof}, so a forgotten kind still compiles.
 * {@link StoredEntriesTest} requires an example of every kind.
 */
@DisplayName("Every kind of event")
class EveryEventTest {
  private static final String NO_DESCRIPTION = "Recorded";
  private static final CaseScenario SCENARIO = CaseScenario.referred();
  private static final CaseFile CASE = SCENARIO.caseFile();
  private static final Actor ACTOR = CASE.journal().get(0).metadata().by();
  private static final Assessment ASSESSMENT =
      Engine.assess(CASE, SCENARIO.now().instant(), SCENARIO.now().instant());
  private static final BodyFile BODY =
      new BodyFile(
          "panel", List.of(), CASE.frameworks(), CASE.calendar(), CASE.appointments(), Map.of());
  private static final PeopleFile PEOPLE =
      new PeopleFile(
          JournalSubject.ofPartnership("northshire"),
          Journal.of(List.of()),
          CASE.frameworks(),
          CASE.calendar(),
          false,
          false);

  static Stream<Named<JournalEvent>> events() {
    return StoredEntriesTest.entries()
        .map(line -> JournalFormat.read(line.getBytes(UTF_8), 1).what())
        .map(event -> Named.of(event.getClass().getSimpleName(), event));
  }

  @ParameterizedTest
  @MethodSource("events")
  void is_known_to_a_validator_and_described_in_that_journal(JournalEvent event) {
    Proposal proposal =
        new Proposal(
            List.of(event),
            SCENARIO.now(),
            ASSESSMENT.about(),
            ACTOR,
            EntryBasis.ACT,
            Optional.empty());
    // The service writes these itself, without a validator.
    boolean inCase = event instanceof ProtectionEvent || event instanceof DisclosureEvent;
    boolean inPartnership = event instanceof RestoreEvent;
    inCase |= knows(Engine.validate(CASE, proposal));
    inPartnership |= knows(Engine.validate(PEOPLE, proposal));
    boolean inBody = knows(Engine.validate(BODY, proposal));
    assertThat(inCase || inPartnership || inBody).as("a validator has a branch for it").isTrue();

    EntryMetadata metadata = CASE.journal().get(0).metadata();
    JournalEntry entry = new JournalEntry(CASE.subject(), 99, metadata, event, Verdict.plain());
    if (inCase) {
      assertThat(titleInCase(entry)).isNotBlank().isNotEqualTo(NO_DESCRIPTION);
    } else {
      Correctability correctability = new Correctability(event, ASSESSMENT);
      assertThat(List.of(Corrected.HAPPENED, Corrected.WITHDRAWN))
          .noneMatch(correctability::allows);
    }
    if (inPartnership) {
      assertThat(titleInPartnership(entry)).isNotBlank().isNotEqualTo(NO_DESCRIPTION);
    }
  }

  /** A validator without a branch for an event says that it belongs in another journal. */
  private static boolean knows(Ruling ruling) {
    return !(ruling instanceof Ruling.Refused refused)
        || refused.reasons().stream()
            .map(Reason::message)
            .noneMatch(message -> message.startsWith("This must be recorded against"));
  }

  private static String titleInCase(JournalEntry entry) {
    return new CaseEntryFormatter(
            Northshire.FIRST, ASSESSMENT, CASE.frameworks(), CASE.journal(), person -> "Mo")
        .of(entry)
        .title();
  }

  private static String titleInPartnership(JournalEntry entry) {
    return new PartnershipEntryFormatter(
            Northshire.FIRST,
            PeopleEngine.roster(List.of(), ASSESSMENT.about()),
            Map.of(),
            List.of())
        .of(entry)
        .title();
  }
}
