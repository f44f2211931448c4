package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.RestrictableReturn.EVENT;
import static org.candour.application.RestrictableReturn.OPEN;
import static org.candour.application.RestrictableReturn.SECRET;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.util.List;
import java.util.Optional;
import org.candour.application.DecidedCase;
import org.candour.application.RestrictableReturn;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.sections.SectionGap;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.assessment.RestrictedWords;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("An answer that its agency has restricted")
class RestrictedAnswersTest {
  private static final String[] RESTRICTED = {"neighbour", "fears", "Covert"};

  private ReportFixture at;
  private RestrictableReturn council;

  private void sent(TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(
                PathwayFixtures.withRestrictableReturns(), List.of("summary", "intelligence")));
    council =
        new RestrictableReturn(at.decided().at(), at.framework(), at.decided().reference()).send();
  }

  private String paper(String person) {
    return at.casework()
        .reports()
        .paper(at.user(person), council.reference(), REVIEW)
        .orElseThrow()
        .toString();
  }

  @Test
  void is_left_out_of_the_draft_its_sources_and_the_chronology_download(TestStore db) {
    sent(db);
    assertThat(paper("manager")).contains(SECRET, EVENT);
    assertThat(ChronologyDocuments.of(council.seenBy("manager")).paper().toString())
        .contains(EVENT);

    council.restrict("intelligence", "events");

    assertThat(paper("manager")).contains(OPEN).doesNotContain(RESTRICTED);
    assertThat(at.view("manager").sources().toString()).contains(OPEN).doesNotContain(RESTRICTED);
    assertThat(ChronologyDocuments.of(council.seenBy("manager")).paper().toString())
        .contains("restricted")
        .doesNotContain(RESTRICTED);
  }

  @Test
  void is_withheld_where_it_was_quoted_until_the_restriction_is_lifted(TestStore db) {
    sent(db);
    council.grantAccess("auditor");
    String written = "We heard “" + SECRET + "” (Council). " + OPEN;
    done(at.save("manager", "analysis", written, 0));

    council.restrict("intelligence");

    ReportSection analysis = at.view("manager").section("analysis").orElseThrow();
    assertThat(analysis.text())
        .isEqualTo("We heard “" + RestrictedWords.MARKER + ".” (Council). " + OPEN);
    assertThat(analysis.gaps())
        .extracting(SectionGap::text)
        .contains("Restricted words are withheld");
    assertThat(
            List.of(
                paper("auditor"),
                List.copyOf(council.seenBy("auditor").history()).toString(),
                List.copyOf(council.seenBy("manager").withoutRestricted().history()).toString()))
        .allSatisfy(
            read -> assertThat(read).contains("We heard").doesNotContain("neighbour", "fears"));

    council.restrict();
    assertThat(paper("auditor")).contains(written);
  }

  @Test
  void leaves_a_mark_in_a_report_that_was_already_signed(TestStore db) {
    sent(db);
    at.signOff();

    council.restrict("intelligence", "events");

    assertThat(paper("manager"))
        .contains("Signed off by", RestrictedWords.MARKER, OPEN)
        .doesNotContain(RESTRICTED);
    assertThat(at.view("manager").outdated()).isTrue();
  }

  @Test
  void cannot_be_shared_in_a_recommendation(TestStore db) {
    sent(db);
    council.restrict("intelligence");

    Outcome<CaseView> outcome =
        at.casework()
            .cases()
            .execute(
                at.user("manager"),
                council.reference(),
                new ActionCommand.AgreeActions(
                    REVIEW,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of("Visit, as she fears the father."),
                    List.of()),
                CommandOptions.now());

    assertThat(outcome)
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("an agency has restricted");
  }
}
