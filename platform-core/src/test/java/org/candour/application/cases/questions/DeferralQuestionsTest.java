package org.candour.application.cases.questions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.time.LocalDate;
import java.util.Map;
import java.util.Set;
import org.candour.application.Casework;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.DecisionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.QuestionCommand;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The person who records a deferral")
class DeferralQuestionsTest {
  private static final Framework POLICY =
      Northshire.version(1, LocalDate.of(2026, 1, 1), PathwayFixtures.withDeferral());

  private static final FileStorageConfig STORAGE =
      FileStorageConfig.of(new FileKeys(ByteString.of(new byte[FileKeys.MIN_SECRET_LENGTH])));

  private record Case(PanelFixture at, String reference) {
    Casework casework() {
      return at.db().casework(POLICY, at::now);
    }

    void decide(String option) {
      done(
          casework()
              .cases()
              .execute(
                  at.user("director"),
                  reference,
                  new DecisionCommand.Decide("review-1", "scope", option, Map.of()),
                  CommandOptions.now()));
    }

    Outcome<CaseQuestions> ask(String person, String text) {
      QuestionCommand ask =
          new QuestionCommand.AskQuestion(
              Set.of("police"), text, LondonTime.dayOf(at.now()).plusDays(7));
      return new QuestionService(at.db().store(), at.db().cache(POLICY), at::now, STORAGE)
          .execute(at.user(person), reference, ask, CommandOptions.now());
    }
  }

  @Test
  void can_ask_agencies_until_the_decision_is_made(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    Case deferred = new Case(at, DecidedCase.referred(at));
    assertThat(deferred.ask("director", "Who called?")).isInstanceOf(Outcome.Refused.class);

    deferred.decide("defer");

    assertThat(deferred.ask("nurse", "Who called?")).isNotInstanceOf(Outcome.Done.class);
    assertThat(deferred.ask("director", " ")).isInstanceOf(Outcome.Refused.class);
    CaseQuestions asked = done(deferred.ask("director", "Who called?"));
    assertThat(asked.all())
        .extracting(AgencyQuestion::cause)
        .containsExactly(QuestionEvent.Cause.DEFERRAL);
    assertThat(
            AgencyReturn.find(asked.view().assessment(), "review-1", "returns", "police")
                .orElseThrow()
                .status())
        .isEqualTo(AgencyReturn.Status.RECEIVED);

    deferred.decide("agreed");

    assertThat(deferred.ask("director", "Who called?")).isInstanceOf(Outcome.Refused.class);
  }
}
