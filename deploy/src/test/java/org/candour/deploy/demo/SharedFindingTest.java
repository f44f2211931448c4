package org.candour.deploy.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.demo.EvidenceFixture.MANAGER;
import static org.candour.deploy.demo.EvidenceFixture.MEMBER;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("database")
@DisplayName("A shared finding whose recommendation is reworded")
class SharedFindingTest {
  private static final String NAME = "Ivo Tremlett";

  @AutoClose private final EvidenceFixture fixture = new EvidenceFixture();

  private void run(String lines) {
    fixture.demo.run(MANAGER, "- case of: " + NAME + "\n" + lines);
  }

  private String readOutsideTheCase() {
    return fixture.demo.casework.learning().findings(MEMBER).toString();
  }

  @Test
  void is_withheld_once_it_names_the_subject_and_is_otherwise_still_shared() {
    String reference = fixture.review(NAME, "recording");
    run(
        """
        - { do: record-finding, review: review-1, text: Nobody asked Fenwick., themes: [recording], shared: true, addressedBy: [recommendation-1] }
        - { do: record-finding, review: review-1, text: Nobody rang back., themes: [recording], shared: true, addressedBy: [recommendation-1] }
        - { do: propose-recommendation, review: review-1, changes: recommendation-1, recommends: Ring on the day. }
        - { do: do-step, review: review-1, step: referral-to-members }
        - { do: do-step, review: review-1, step: desktop-exercise, basis: report, happened: T+0 }
        - { do: do-step, review: review-1, step: learning, answer: plan }
        """);
    var plan = fixture.demo.view(MANAGER, reference).assessment().plan();
    assertThat(plan.recommendation("recommendation-1").orElseThrow().rewordedAs()).isPresent();
    assertThat(readOutsideTheCase()).contains("Nobody asked Fenwick.", "Nobody rang back.");

    run("- { do: record-facts, facts: { subject-name: Ivo Fenwick } }");

    assertThat(readOutsideTheCase()).contains("Nobody rang back.").doesNotContain("Fenwick");
  }
}
