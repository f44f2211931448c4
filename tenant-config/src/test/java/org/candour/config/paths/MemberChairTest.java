package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.candour.config.builder.Author;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.AccessDecision;
import org.junit.jupiter.api.Test;

class MemberChairTest {
  @Test
  void the_member_who_chairs_has_the_chairs_steps_and_opens_their_cases() {
    Author author = Author.ofTemplate();
    author.save(
        "bodies",
        "name: Group",
        "new-member.1.name: Inspector",
        "new-member.1.from: police-force",
        "new-member.1.chairs: chair",
        "new-member.2.name: Nurse");
    author.save(Author.STEPS, "name: Screen", "who: chair of group");
    CaseDriver driver =
        CaseDriver.of(author.framework())
            .post("business-manager")
            .seat("inspector", "police-force", "group", "inspector")
            .seat("nurse", "care-board", "group", "nurse")
            .on("2026-09-07")
            .by("business-manager")
            .refers(
                "rapid-review",
                "council",
                Map.of("abuse", CaseDriver.choice("known"), "died", CaseDriver.yes()),
                Map.of());

    assertThat(reasonsForAccess(driver, "inspector")).anyMatch(why -> why.startsWith("Inspector:"));
    assertThat(reasonsForAccess(driver, "nurse")).noneMatch(why -> why.startsWith("Inspector:"));
    assertThat(driver.by("nurse").refused(driver.done("screen"))).contains("chair");
    assertThat(driver.by("inspector").does(driver.done("screen")).step("screen").isDone()).isTrue();
  }

  private static List<String> reasonsForAccess(CaseDriver driver, String person) {
    return AccessEngine.checkAccess(driver.caseFile(), driver.assessment(), new PersonId(person))
        .accessReasons()
        .stream()
        .map(AccessDecision.AccessReason::message)
        .toList();
  }
}
