package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.fixture.Commands.done;
import static org.candour.deploy.fixture.Values.user;

import org.candour.application.common.command.TenantUser;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("What a board paper asks for")
class BoardRequestsTest {
  private static final TenantUser UNIT = user("dudley", "angela-dunn");

  @AutoClose private final DemoFixture demo = DemoFixture.withPeople("dudley");

  @Test
  void names_the_owner_of_a_decision_that_is_not_the_boards() {
    String reference =
        demo.runUntil(UNIT.partnership(), "Tyler Okoro", line -> line.contains("outside_report"));

    assertThat(done(demo.casework.boardOverview().paperWith(UNIT, "")).toString())
        .containsSubsequence(
            "This paper asks the board or the Independent Chair to",
            "Consider whether to endorse the outcome:",
            reference + "). This is for the Independent Chair to decide.",
            "because of a conflict of interest")
        .doesNotContain("blind");
  }
}
