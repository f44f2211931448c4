package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.ReportCommand;
import org.candour.application.common.sections.SectionGap;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A reply to a request to search again, after a full return")
class LaterReplyTest {
  private static final String FOUND = "Her brother came to the station in December with a burn.";
  private static final String NOT_WRITTEN = "Northshire Police has sent more information";

  /** Returns the question's id. */
  private static long reply(ReportFixture at, String text, boolean holds) {
    at.append(
        "manager",
        new QuestionEvent.QuestionAsked(
            REVIEW,
            "returns",
            "police",
            LocalDate.of(2026, 3, 2),
            QuestionEvent.Cause.SEARCH,
            Map.of()));
    long question = at.caseView().history().get(at.caseView().history().size() - 1).sequence();
    at.append(
        "officer",
        new QuestionEvent.QuestionReplied(
            REVIEW,
            "returns",
            "police",
            question,
            Set.of(),
            Optional.of(holds),
            Map.of(QuestionEvent.QuestionReplied.textKey(question), new Value.Text(text))));
    return question;
  }

  private static List<String> gaps(ReportFixture at) {
    return at.view("manager").section("agencies").orElseThrow().gaps().stream()
        .map(SectionGap::toString)
        .toList();
  }

  @Test
  void is_printed_and_offered_unless_it_says_no_or_is_restricted(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    at.check("manager");
    reply(at, "We looked again in vain.", false);
    assertThat(gaps(at)).isEmpty();

    long question = reply(at, FOUND, true);

    assertThat(at.paper("manager").toString())
        .containsSubsequence("Seen twice.", "Later reply, ", FOUND)
        .doesNotContain("in vain");
    assertThat(at.view("manager").sources())
        .filteredOn(source -> source.suits("agencies"))
        .extracting(ReportSource::quotation)
        .containsExactly("Northshire Police: " + FOUND);
    assertThat(gaps(at)).singleElement().asString().contains("a source has changed");

    at.append(
        "officer",
        new ReturnEvent.ReturnRestricted(
            REVIEW,
            "returns",
            "police",
            Set.of(QuestionEvent.QuestionReplied.textKey(question)),
            Set.of()));

    assertThat(at.paper("manager").toString()).doesNotContain("burn", "Later reply");
    assertThat(at.view("manager").sources().toString()).doesNotContain("burn");
  }

  @Test
  void is_a_gap_if_the_author_had_already_rewritten_the_agencys_box(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    done(
        at.execute(
            "manager",
            new ReportCommand.SaveReportSection(
                REVIEW,
                "agencies",
                Optional.of("All helped."),
                0,
                Map.of(ReportBoxIds.ofAgency("police"), "Seen often."),
                true)));

    reply(at, FOUND, true);

    assertThat(gaps(at)).asString().contains(NOT_WRITTEN);
    at.check("manager");
    assertThat(gaps(at)).isEmpty();
  }

  @Test
  void stays_out_of_a_version_that_was_submitted_in_an_earlier_layout(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    reply(at, FOUND, true);
    done(at.save("manager", "analysis", "Nothing was shared.", 0));
    at.check("manager");
    assertThat(at.paper("manager").toString()).contains(FOUND);

    at.submitInLayout(5);

    assertThat(at.paper("manager").toString()).contains("Seen twice.").doesNotContain(FOUND);
  }
}
