package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import org.candour.application.Commands;
import org.candour.application.SearchScenario;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.engine.protections.RestrictedWords;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A shared text that is saved again with its markers")
class MaskedFormsTest {
  private static final String HOUSE = "3 Quince Lane";
  private static final String MEASURE = "Visits to %s are logged.";

  private ProtectedFamily family;

  private Outcome<CaseView> measure(String text) {
    return family
        .in()
        .casework()
        .cases()
        .execute(
            family.in().manager(),
            family.reference(),
            new ActionCommand.SetMeasure("action-1", text),
            CommandOptions.now().confirmingMatches("It is needed."));
  }

  @Test
  void keeps_the_words_behind_them_but_takes_no_new_ones(TestStore db) {
    family =
        ProtectedFamily.refer(
            SearchScenario.on(db), "Ivy Sloe", "relationship=mother;address=" + HOUSE);
    family.in().execute(Commands.agreeAction("Visit.", "police", LocalDate.of(2026, 6, 1)));
    done(measure(MEASURE.formatted(HOUSE)));
    family.change("hide-address=yes");
    String shown = MEASURE.formatted(RestrictedWords.MARKER);

    assertThat(measure(shown + " Go to " + HOUSE + ".")).isInstanceOf(Outcome.Refused.class);
    done(measure(shown + " Count them."));

    assertThat(family.download()).contains(shown + " Count them.").doesNotContain("Quince");
    family.liftAll();
    assertThat(family.download()).contains(MEASURE.formatted(HOUSE) + " Count them.");
  }
}
