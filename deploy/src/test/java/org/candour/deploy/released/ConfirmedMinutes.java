package org.candour.deploy.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.NOW;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.released.ReleasedPapers.BUSINESS_MEETING;
import static org.candour.deploy.released.ReleasedPapers.CASE_MEETING;
import static org.candour.deploy.released.ReleasedPapers.MANAGER;
import static org.candour.deploy.released.ReleasedPapers.RELEASE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.deploy.fixture.CaseworkFixture;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.journal.PersonEvent.PersonNamed;
import org.candour.domain.tenancy.PersonId;

/**
 * Test fixture: release 1.2.0's confirmed minutes, each with a second version in the current
 * layout, and what may happen to them afterwards.
 */
record ConfirmedMinutes(InstallationFixture installation) {
  private static final PersonId CHAIR = new PersonId("david-oyelaran");
  private static final PersonId VOTER = new PersonId("gareth-lowe");
  private static final Map<String, String> MEETINGS =
      Map.of("lcrp", CASE_MEETING, "csp", BUSINESS_MEETING);

  void assertOnlyErasureChangesThem() {
    MEETINGS.forEach(this::confirmSecondVersion);
    List<String> confirmed = words(1, 2);
    assertThat(confirmed).filteredOn(text -> text.contains("David Oyelaran")).hasSize(2);
    assertThat(confirmed).filteredOn(text -> text.contains("Gareth Lowe")).hasSize(2);
    assertThat(words(2))
        .noneMatch(text -> text.contains("Audit trail") || text.contains("sets no quorum"));

    office(2).onPeople(MANAGER, new PersonCommand.NamePerson(CHAIR, "David Adler"));
    office(2).onPeople(MANAGER, new PersonCommand.NamePerson(VOTER, "Gareth Pike"));
    installation.publishWithoutMeanings(
        MANAGER.partnership(), RELEASE.endOfDay().plus(Duration.ofHours(2)));

    assertThat(words(1, 2)).isEqualTo(confirmed);
    assertThat(String.join(" ", words(3)))
        .as("a new draft")
        .contains("David Adler", "Gareth Pike")
        .doesNotContain("Oyelaran", "Lowe");

    eraseName(CHAIR, "David Adler");
    eraseName(VOTER, "Gareth Lowe");

    assertThat(String.join(" ", words(1, 2)))
        .as("erasing the present name erases the former one, but not the other way round")
        .contains("Name erased", "Gareth Pike")
        .doesNotContain("David", "Lowe", "since been corrected");
  }

  private CaseworkFixture office(int hoursLater) {
    return installation.actingAt(RELEASE.endOfDay().plus(Duration.ofHours(hoursLater)));
  }

  private void confirmSecondVersion(String body, String meeting) {
    MinutesService minutes = office(1).casework().minutes();
    PersonId chair =
        new PersonId(
            minutes
                .view(MANAGER, body, meeting, Optional.of(2))
                .orElseThrow()
                .chairs()
                .get(0)
                .id());
    long sent =
        done(minutes.execute(
                MANAGER, body, meeting, new MinutesCommand.SendMinutes(Optional.of(chair)), NOW))
            .sent()
            .orElseThrow()
            .sequence();
    done(
        minutes.execute(
            new TenantUser(MANAGER.partnership(), chair),
            body,
            meeting,
            new MinutesCommand.AnswerMinutes(sent, true, ""),
            NOW));
  }

  private void eraseName(PersonId person, String name) {
    List<ErasureCommand.Erase.Answer> answers =
        office(3).auditTrail(MANAGER).entries().stream()
            .filter(
                entry ->
                    entry.event() instanceof PersonNamed named
                        && named.person().equals(person)
                        && named.textOf(PersonNamed.NAME).equals(name))
            .map(entry -> new ErasureCommand.Erase.Answer(entry.sequence(), PersonNamed.NAME))
            .toList();
    office(3).onPeople(MANAGER, new ErasureCommand.Erase(answers, "They asked."));
  }

  /** Returns the words of these versions of each meeting's minutes. */
  private List<String> words(int... versions) {
    MinutesService minutes = office(4).casework().minutes();
    List<String> words = new ArrayList<>();
    for (int version : versions) {
      MEETINGS.forEach(
          (body, meeting) ->
              words.add(
                  MinutesPaper.of(
                          minutes.view(MANAGER, body, meeting, Optional.of(version)).orElseThrow())
                      .passages()
                      .stream()
                      .flatMap(PlainPassages::texts)
                      .collect(Collectors.joining("\n"))));
    }
    return words;
  }
}
