package org.candour.application.meetings.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.BusinessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.meetings.business.BusinessView;
import org.candour.domain.criteria.Value;
import org.candour.domain.tenancy.PersonId;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A hidden address that is typed in minutes outside its own case's item")
class MinutesOfSeveralCasesTest {
  private static final String NOTE = "She has moved to 3 Quince Lane. The school is in Elm Road.";

  private PanelFixture at;
  private String meeting;
  private String decidedItem;
  private String other;

  private void meetingAndAnotherCase(TestStore db) {
    PanelFixture before = PanelFixture.appointed(db);
    other = DecidedCase.referred(before);
    DecidedCase decided = DecidedCase.on(before, DecidedCase.referred(before));
    at = decided.at();
    meeting = decided.meeting();
    decidedItem = at.meeting("manager", meeting).status().items().get(0).item();
  }

  @Test
  void is_withheld_from_a_download_even_if_its_case_is_not_on_the_agenda(TestStore db) {
    meetingAndAnotherCase(db);
    write(decidedItem);
    write(MinutesPart.OTHER);
    assertThat(download("manager")).as("before it is hidden").contains("3 Quince Lane");

    hideAddress();

    assertThat(download("manager"))
        .contains("She has moved to", "Elm Road")
        .doesNotContain("Quince");
    assertThat(notes("manager", MinutesPart.OTHER)).as("on the page").isEqualTo(NOTE);
  }

  @Test
  void is_withheld_from_a_chair_who_cannot_open_its_case(TestStore db) {
    meetingAndAnotherCase(db);
    at.execute(meeting, Commands.listItem(other));
    write(decidedItem);
    write(MinutesPart.OTHER);
    execute(new MinutesCommand.SendMinutes(Optional.of(new PersonId("director"))));
    hideAddress();
    assertThat(notes("director", MinutesPart.OTHER)).as("for a full reader").isEqualTo(NOTE);
    assertThat(download("director")).contains("Elm Road").doesNotContain("Quince");

    declareConflict("director");

    assertThat(notes("director", MinutesPart.OTHER)).contains("Elm Road").doesNotContain("Quince");
    assertThat(notes("director", decidedItem)).contains("Elm Road").doesNotContain("Quince");
    assertThat(download("director")).contains("Elm Road").doesNotContain("Quince");
  }

  @Test
  void is_withheld_from_such_a_chair_even_if_its_case_is_not_on_the_agenda(TestStore db) {
    meetingAndAnotherCase(db);
    write(decidedItem);
    write(MinutesPart.OTHER);
    execute(new MinutesCommand.SendMinutes(Optional.of(new PersonId("director"))));
    declareConflict("director");
    assertThat(notes("director", MinutesPart.OTHER)).as("before it is hidden").isEqualTo(NOTE);

    hideAddress();

    assertThat(notes("director", MinutesPart.OTHER)).contains("Elm Road").doesNotContain("Quince");
    assertThat(notes("director", decidedItem)).contains("Elm Road").doesNotContain("Quince");
    assertThat(notes("manager", MinutesPart.OTHER)).as("for a full reader").isEqualTo(NOTE);
  }

  @Test
  void in_the_title_of_an_item_is_kept_from_such_a_chair_even_once_it_is_reworded(TestStore db) {
    meetingAndAnotherCase(db);
    raise("Lighting at 3 Quince Lane");
    BusinessView agenda = raise("Parking in Elm Road");
    execute(new MinutesCommand.SendMinutes(Optional.of(new PersonId("director"))));
    hideAddress();
    assertThat(titles("director")).as("for a full reader").contains("Lighting at 3 Quince Lane");

    declareConflict("director");

    assertThat(download("director")).contains("Parking in Elm Road").doesNotContain("Quince");
    assertThat(titles("director")).contains("Parking in Elm Road").doesNotContain("Quince");

    at = at.minutes(90);
    for (BusinessView.Item each : agenda.items()) {
      onBusiness(
          new BusinessCommand.ChangeItem(
              each.item().id(), "A street", "", Optional.empty(), false, ""));
    }

    assertThat(download("director")).contains("Parking in Elm Road").doesNotContain("Quince");
    assertThat(titles("director")).contains("Parking in Elm Road").doesNotContain("Quince");
    assertThat(minutes("director").omissions().allowConfirmation()).isFalse();

    at = at.minutes(100);
    execute(new MinutesCommand.SendMinutes(Optional.of(new PersonId("director"))));

    assertThat(minutes("director").omissions().allowConfirmation()).as("once sent again").isTrue();
  }

  private BusinessView raise(String title) {
    return onBusiness(
        new BusinessCommand.AddItem(title, "", Optional.empty(), false, "", Optional.empty()));
  }

  private BusinessView onBusiness(BusinessCommand command) {
    return done(
        at.casework()
            .business()
            .execute(at.user("manager"), "panel", meeting, command, CommandOptions.now()));
  }

  private String titles(String reader) {
    return minutes(reader).parts().toString();
  }

  private MinutesView minutes(String reader) {
    return at.casework()
        .minutes()
        .view(at.user(reader), "panel", meeting, Optional.empty())
        .orElseThrow();
  }

  @Test
  void cannot_be_guessed_by_a_writer_who_cannot_open_its_case(TestStore db) {
    meetingAndAnotherCase(db);
    at.execute(meeting, Commands.listItem(other));
    hideAddress();
    PanelFixture.manager(db, "deputy");
    declareConflict("manager");

    write(MinutesPart.OTHER);

    assertThat(notes("manager", MinutesPart.OTHER)).isEqualTo(NOTE);
    assertThat(download("manager")).contains(NOTE);
  }

  private void hideAddress() {
    at.onCase(
        "manager",
        other,
        new FamilyCommand.AddRelative(
            Map.of(
                "relationship", new Value.Choice("mother"),
                "address", new Value.Text("3 Quince Lane, Oakby"),
                "do-not-contact", new Value.YesNo(true),
                "hide-address", new Value.YesNo(true))));
  }

  private void declareConflict(String person) {
    at.changeAccess(
        "manager", other, new AccessCommand.DeclareConflict(new PersonId(person), "A neighbour."));
  }

  private void write(String part) {
    execute(new MinutesCommand.WriteMinutes(part, NOTE, part("manager", part).versionTag()));
  }

  private void execute(MinutesCommand command) {
    done(
        at.casework()
            .minutes()
            .execute(at.user("manager"), "panel", meeting, command, CommandOptions.now()));
  }

  private String notes(String reader, String part) {
    return part(reader, part).text();
  }

  private MinutesPart part(String reader, String part) {
    return at.casework()
        .minutes()
        .view(at.user(reader), "panel", meeting, Optional.empty())
        .flatMap(view -> view.part(part))
        .orElseThrow();
  }

  private String download(String reader) {
    return at.casework()
        .minutes()
        .paper(at.user(reader), "panel", meeting, 1)
        .orElseThrow()
        .toString();
  }
}
