package org.candour.config.paths;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.config.paths.CaseDriver.REVIEW;
import static org.candour.config.paths.CaseDriver.text;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.config.PolicyFixtures;
import org.candour.domain.journal.AgencyEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.QuestionEvent.QuestionAsked;
import org.candour.domain.journal.QuestionEvent.QuestionReplied;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyQuestion.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A reply to a question after sign-off")
class ReplyAfterSignOffTest {
  private static final String POLICY =
      PolicyFixtures.HEADER
          + """
          tags: { business-unit: the business unit }
          agencies: { council: { name: Northshire Council }, force: { name: Northshire Police } }
          posts: { manager: { name: Manager, is: business-unit } }
          reviews:
            local:
              name: Local review
              concept: local review
              rule: NS-01
              says: Cases are reviewed.
              cites: Handbook
              level: remind
              referral: { rule: NS-01 }
              steps:
                returns: { duty: Returns sent, who: each involved agency, asks: { known: { name: What is known, takes: text } }, rule: NS-01 }
                sign: { decision: Sign-off, who: manager, after: [returns], rule: NS-01, options: { signed-off: Signed off, refused: Refused }, if they disagree: not set }
                share: { duty: Report shared, who: manager, after: [sign], rule: NS-01 }
          """;

  private final CaseDriver driver =
      CaseDriver.of(PolicyFixtures.parse(POLICY)).post("manager").worksFor("officer", "force");

  @BeforeEach
  void askAndSignOff() {
    driver
        .by("manager")
        .refers("local", "council", Map.of(), Map.of())
        .does(new AgencyEvent.AgenciesNamed(REVIEW, Set.of("force")));
    driver
        .by("officer")
        .does(
            new ProgressEvent.StepDone(
                REVIEW,
                "returns",
                Optional.of("force"),
                Optional.empty(),
                Map.of("known", text("Two calls."))));
    driver
        .by("manager")
        .does(
            new QuestionAsked(
                REVIEW,
                "returns",
                "force",
                LocalDate.parse("2026-03-09"),
                QuestionEvent.Cause.PERSON,
                Map.of(QuestionAsked.TEXT, text("Who rang?"))));
    driver.does(driver.decides("sign", "signed-off", Map.of()));
  }

  private AgencyQuestion question() {
    return AgencyQuestion.in(driver.caseFile().journal(), driver.assessment()).get(0);
  }

  private void reply() {
    long id = question().id();
    driver
        .by("officer")
        .does(
            new QuestionReplied(
                REVIEW,
                "returns",
                "force",
                id,
                Set.of(),
                Optional.of(true),
                Map.of(QuestionReplied.textKey(id), text("A neighbour."))));
    assertThat(question().replyText()).contains("A neighbour.");
  }

  @Test
  void is_kept_and_reopens_nothing() {
    var open = driver.assessment().open();
    assertThat(question().status()).isEqualTo(Status.DUE);

    reply();

    assertThat(driver.review().step("sign").orElseThrow().outcome()).contains("signed-off");
    assertThat(driver.assessment().open()).isEqualTo(open);
  }

  @Test
  void is_kept_in_a_complete_review_which_stays_complete() {
    driver.does(driver.done("share"));
    assertThat(question().status()).isEqualTo(Status.LAPSED);

    reply();

    assertThat(driver.assessment().concluded()).isTrue();
  }
}
