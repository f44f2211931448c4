package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A report's recommendations")
class RecommendationsTest {
  private static final String SECTION = "analysis";
  private static final List<String> THREE =
      List.of(
          "Schools should check absences.",
          "The hospital should:\na. audit discharges;\nb. train staff.",
          "The police should share notices.");

  private ReportFixture at;

  private ReportSection section() {
    return at.view("manager").section(SECTION).orElseThrow();
  }

  private Outcome<ReportView> list(String id, List<String> items) {
    long revision = at.view("manager").section(id).orElseThrow().revision();
    return at.execute(
        "manager",
        new ReportCommand.SaveReportSection(
            REVIEW,
            id,
            Optional.of("Visits were missed."),
            revision,
            Map.of(),
            true,
            Optional.of(items)));
  }

  @Test
  void in_older_text_are_all_suggested_although_one_ends_in_a_colon(TestStore db) {
    at = ReportFixture.on(db);
    String text =
        "Visits were missed.\n\nRecommendations:\n\n1. %s\n\n2. %s\n\n3. %s"
            .formatted(THREE.toArray());

    ReportView report = done(at.save("manager", SECTION, text, 0));

    assertThat(report.suggestedRecommendations(section())).isEqualTo(THREE);
    assertThat(report.recommendationsWithoutActions()).isEqualTo(THREE);
    assertThat(section().recommendations()).isEmpty();
  }

  @Test
  void are_a_list_that_is_printed_and_outlasts_changes_to_the_text(TestStore db) {
    at = ReportFixture.on(db);
    done(list(SECTION, THREE));
    ReportView report =
        done(at.save("manager", SECTION, "Recommendations:\nSee below.", section().revision()));

    assertThat(report.recommendationsWithoutActions()).isEqualTo(THREE);
    assertThat(section().printed().toString()).contains(THREE);
    assertThat(list("facts", THREE)).asString().contains("does not list the recommendations");
    assertThat(list(SECTION, Collections.nCopies(21, "Audit.")))
        .asString()
        .contains("no more than 20");
    assertThat(done(list(SECTION, List.of(" "))).recommendationsWithoutActions()).isEmpty();
  }

  @Test
  void leave_the_text_of_any_section_when_confirmed_and_take_no_other_words(TestStore db) {
    at = ReportFixture.on(db);
    done(
        at.save(
            "manager",
            "facts",
            "K*** was seen.\n\nRecommendations:\n1. " + THREE.get(2) + "\n2. Not chosen.",
            0));
    String table = "| A | B |\n| --- | --- |\n| 1 | 2 |";
    String text =
        table
            + "\n\n## Recommendations\n\n1. %s\n2. %s\n\n## Next\nWe meet in May."
                .formatted(THREE.get(0), THREE.get(1));

    ReportView report =
        done(
            at.execute(
                "manager",
                new ReportCommand.SaveReportSection(
                    REVIEW, SECTION, Optional.of(text), 0, Map.of(), true, Optional.of(THREE))));

    assertThat(section().recommendations()).isEqualTo(THREE);
    assertThat(section().content().source()).isEqualTo(table + "\n\n## Next\nWe meet in May.");
    assertThat(report.section("facts").orElseThrow().text())
        .isEqualTo("K*** was seen.\n\nRecommendations:\n2. Not chosen.");
    assertThat(report.status().edits()).containsOnlyKeys("facts", SECTION);
  }
}
