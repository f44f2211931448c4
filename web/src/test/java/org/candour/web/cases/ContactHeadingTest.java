package org.candour.web.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Step;
import org.candour.web.CasePageFixture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The heading of an entry for a family task")
class ContactHeadingTest {
  private final CasePageFixture fixture =
      CasePageFixture.withStep("kent", "family-told")
          .with(
              new FamilyEvent.RelativeAdded(
                  "relative-1", Map.of("name", new Value.Text("Bo Reed"))));
  private final Step step = fixture.type.step("family-told").orElseThrow();

  private JournalEntry record(String outcome) {
    fixture.reported(
        new ContactEvent.ContactMade(
            "review-1",
            step.id(),
            "relative-1",
            Map.of("outcome", new Value.Choice(outcome), "note", new Value.Text("A reason."))));
    return contactIn(fixture.view());
  }

  private static JournalEntry contactIn(CaseView view) {
    return view.history().stream()
        .filter(entry -> entry.event() instanceof ContactEvent.ContactMade)
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "declined, Declined",
    "not-reached, Could not be reached",
    "not-attempted, Decided not to"
  })
  void gives_an_outcome_other_than_done(String outcome, String label) {
    JournalEntry entry = record(outcome);

    assertThat(fixture.view().formatter().title(entry)).isEqualTo(step.taskName() + ": " + label);
  }

  @Test
  void says_that_it_was_done_if_it_was() {
    JournalEntry entry = record("done");

    assertThat(fixture.view().formatter().title(entry))
        .isEqualTo("Contact recorded: " + step.name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"done", "not-attempted"})
  void is_the_same_for_every_outcome_that_the_reader_is_not_shown(String outcome) {
    JournalEntry entry = record(outcome);
    JournalEntry withheld =
        new JournalEntry(
            entry.subject(),
            entry.sequence(),
            entry.metadata(),
            entry.event().withAnswers(Map.of()),
            entry.verdict());

    assertThat(fixture.view().formatter().title(withheld))
        .isEqualTo("Outcome recorded: " + step.taskName());
  }
}
