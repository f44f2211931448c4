package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.DecidedCase;
import org.candour.application.Siblings;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.sections.SectionGap;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.engine.Northshire;
import org.candour.engine.family.Family;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The tables of a report")
class ReportTablesTest {
  private static List<List<String>> rows(ReportFixture at) {
    return at.paper("manager").passages().stream().flatMap(ReportTablesTest::rows).toList();
  }

  private static Stream<List<String>> rows(Passage passage) {
    if (passage instanceof Passage.Facts facts) {
      return facts.facts().stream().map(fact -> List.of(fact.label(), fact.value()));
    }
    if (passage instanceof Passage.Labelled labelled) {
      return labelled.rows().stream()
          .map(
              row ->
                  Stream.concat(
                          Stream.of(row.label()),
                          row.passages().stream().flatMap(PlainPassages::texts))
                      .toList());
    }
    return passage instanceof Passage.Table table ? table.rows().stream() : Stream.empty();
  }

  @Test
  void list_each_subject_whose_gaps_are_checked_apart(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    Siblings siblings = Siblings.in(decided.at(), ReportFixture.policy(), decided.reference());
    ReportFixture at = new ReportFixture(decided, siblings.framework());
    String none = "Not recorded";

    assertThat(rows(at))
        .contains(
            List.of(
                "Evie Hartwell, sibling of Oscar Hartwell",
                "14 May 2023",
                "Death",
                none,
                none,
                none),
            List.of(
                "Oscar Hartwell, brother of Evie Hartwell",
                "3 Sep 2018",
                "Serious harm",
                "Male",
                none,
                none));
    assertThat(at.view("manager").section("family").orElseThrow().gaps())
        .extracting(SectionGap::text)
        .contains(
            "Evie Hartwell’s sex, ethnicity and disability are missing",
            "Oscar Hartwell’s ethnicity and disability are missing");

    siblings.execute(
        new FamilyCommand.RecordSubject(Siblings.OSCAR, Map.of("abuse", new Value.YesNo(false))));
    assertThat(rows(at))
        .contains(
            List.of(
                "Abuse or neglect is known or suspected",
                "Evie Hartwell: Yes; Oscar Hartwell: No"));

    siblings.erase(Family.SUBJECT);
    assertThat(rows(at)).contains(List.of("Name", "Oscar Hartwell"));
  }

  @Test
  void say_who_disagreed_with_the_decision_and_why(TestStore db) {
    Framework policy = Northshire.panelVoting(ReportFixture.policy());
    DecidedCase decided =
        DecidedCase.on(
            db,
            policy,
            CommandOptions.now(),
            Ballot.NO,
            Map.of(DecisionEvent.DISSENT, new Value.Text("Nothing is new.")));

    assertThat(rows(new ReportFixture(decided, policy)))
        .contains(
            List.of("Who disagreed", "nurse (Northshire ICB)"),
            List.of("Reasons for the disagreement", "Nothing is new."));
    assertThat(
            PlainPassages.texts(
                new ReportFixture(decided, policy).paper("manager").passages().get(0)))
        .as("the panel on page 1")
        .anyMatch(text -> text.matches("(?s).*nurse \\(.+\\) disagreed\\. See “Decision”\\..*"))
        .noneMatch(text -> text.contains("Quorum"));
    assertThat(
            new ReportFixture(decided, policy)
                .view("manager")
                .section("deciders")
                .orElseThrow()
                .passages())
        .asString()
        .contains("nurse")
        .doesNotContain("Member,");
  }
}
