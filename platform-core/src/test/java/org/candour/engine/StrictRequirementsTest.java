package org.candour.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.engine.validation.Strictness;
import org.candour.engine.validation.ValidationResult;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A strict requirement refuses an act, and flags a released client's")
class StrictRequirementsTest {
  private final CaseScenario asked = CaseScenario.referred().asked();

  @ParameterizedTest
  @ValueSource(strings = {" ", "x."})
  void a_return_has_content(String text) {
    assertStrict(
        new ProgressEvent.StepDone(
            "r1",
            "returns",
            Optional.of("icb"),
            Optional.of("return"),
            Map.of("note", new Value.Text(text))),
        "Enter what your agency knows");
  }

  @Test
  void only_a_full_reader_changes_the_case_details() {
    assertStrict(
        new ReviewEvent.FactsRecorded(Map.of("died", new Value.YesNo(true))),
        "read the whole case");
  }

  @ParameterizedTest
  @EnumSource(Strictness.class)
  void the_newest_requirement_refuses_no_released_version(Strictness strictness) {
    Proposal proposal =
        asked
            .by(PeopleFixtures.CLERK)
            .proposal(EntryBasis.ACT, asked.now(), CaseScenario.done("log"));
    ValidationResult result =
        new ValidationResult(RecordCopy.with(proposal, "strictness", strictness));
    result.addNewestRequirement(Reason.input("why", "Enter a reason."), "It has no reason.");

    assertThat(result.forbids("why")).isEqualTo(strictness == Strictness.FULL);
  }

  private void assertStrict(JournalEvent event, String text) {
    assertThat(((Ruling.Refused) ruling(event, Strictness.FULL)).reasons().toString())
        .contains(text);
    JournalEntry accepted = ((Ruling.Admitted) ruling(event, Strictness.PARTIAL)).entries().get(0);
    assertThat(accepted.effective()).isTrue();
    assertThat(accepted.verdict().marks()).extracting(EntryFlag::kind).contains(EntryFlag.Kind.GAP);
  }

  private Ruling ruling(JournalEvent event, Strictness strictness) {
    return asked.by(PeopleFixtures.CLERK).ask(strictness, event);
  }
}
