package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReportCommand;
import org.candour.document.write.pdf.Passage;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The boxes of a report")
class ReportBoxesTest {
  private static final String POLICE = ReportBoxIds.ofAgency("police");

  private static Outcome<ReportView> save(
      ReportFixture at, String section, Optional<String> text, Map<String, String> boxes) {
    long revision = at.view("manager").status().revision(section);
    return at.execute(
        "manager",
        new ReportCommand.SaveReportSection(REVIEW, section, text, revision, boxes, true));
  }

  private static ReportSection section(ReportFixture at, String id) {
    return at.view("manager").section(id).orElseThrow();
  }

  private static List<Passage.Labelled.Row> rows(List<Passage> passages) {
    return passages.stream()
        .flatMap(
            passage ->
                passage instanceof Passage.Labelled labelled
                    ? labelled.rows().stream()
                    : Stream.empty())
        .toList();
  }

  private static List<Passage> ofPolice(ReportFixture at) {
    return rows(section(at, "agencies").passages()).stream()
        .filter(row -> row.label().equals("Northshire Police"))
        .flatMap(row -> row.passages().stream())
        .toList();
  }

  @Test
  void give_a_copys_source_in_the_margin_and_keep_every_word_that_was_typed(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    Passage.Labelled.Row copy = rows(section(at, "facts").passages()).get(0);
    assertThat(copy.note()).matches("Referral, \\d+ Jan 2026");
    assertThat(copy.passages()).containsExactly(new Passage.Words("A fall."));

    done(
        save(
            at,
            "facts",
            Optional.of("## Ours\nReferral: A fall downstairs.\n\nTeacher: She was quiet."),
            Map.of()));

    List<Passage> printed = section(at, "facts").passages();
    assertThat(printed).hasSize(2).startsWith(new Passage.Subheading("Ours"));
    assertThat(rows(printed).get(1).note()).isEqualTo("Added by the author");
    assertThat(rows(printed).get(1).passages())
        .containsExactly(new Passage.Words("Teacher: She was quiet."));
    assertThat(rows(printed).get(0).note())
        .matches("Edited by the author, from the referral of \\d+ Jan 2026");
    assertThat(rows(printed).get(0).passages())
        .containsExactly(new Passage.Words("A fall downstairs."));
  }

  @Test
  void name_no_source_for_a_paragraph_that_only_begins_with_its_name(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    String opinion = "Referral: It came a week late.";

    done(save(at, "facts", Optional.of("Referral: A fall.\n\n" + opinion), Map.of()));

    List<Passage.Labelled.Row> printed = rows(section(at, "facts").passages());
    assertThat(printed.get(0).note()).matches("Referral, \\d+ Jan 2026");
    assertThat(printed.get(1).note()).isEqualTo("Added by the author");
    assertThat(printed.get(1).passages()).containsExactly(new Passage.Words(opinion));
  }

  @Test
  void stop_calling_copied_text_unwritten_once_it_is_checked(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    assertThat(section(at, "facts").gaps()).asString().contains("only repeats the record");

    at.check("manager");

    assertThat(section(at, "facts").gaps()).isEmpty();
  }

  @Test
  void put_a_summary_of_up_to_120_words_on_page_1(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    String longest = "word ".repeat(120).strip();

    assertThat(
            save(at, "details", Optional.empty(), Map.of(ReportBoxIds.SUMMARY, longest + " more")))
        .asString()
        .contains("120 words or fewer");
    assertThat(save(at, "details", Optional.empty(), Map.of(POLICE, "Not here.")))
        .isInstanceOf(Outcome.Refused.class);
    ReportView saved =
        done(save(at, "details", Optional.empty(), Map.of(ReportBoxIds.SUMMARY, longest)));

    assertThat(rows(saved.opening().passages()))
        .containsExactly(
            Passage.Labelled.Row.named("What happened", new Passage.Words(longest)),
            Passage.Labelled.Row.named("Sign-off", new Passage.Words("Draft: not signed off")));
  }

  @Test
  void hold_each_agencys_involvement_whether_it_is_saved_by_agency_or_as_one_text(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    assertThat(section(at, "agencies").boxes().text().source()).isEmpty();
    assertThat(ofPolice(at)).containsExactly(new Passage.Words("Seen twice."));

    done(save(at, "agencies", Optional.of("All helped."), Map.of(POLICE, "Seen twice.")));
    assertThat(ofPolice(at)).containsExactly(new Passage.Words("Seen twice."));

    done(save(at, "agencies", Optional.of("All helped."), Map.of(POLICE, "Seen often.")));
    assertThat(ofPolice(at)).containsExactly(new Passage.Words("Seen often."));
    assertThat(section(at, "agencies").text())
        .contains("All helped.", "Northshire Police: Seen often.");

    done(save(at, "agencies", Optional.of("Ours.\n\nNorthshire Police: Seen once."), Map.of()));
    assertThat(ofPolice(at)).containsExactly(new Passage.Words("Seen once."));
    assertThat(section(at, "agencies").boxes().text().source()).isEqualTo("Ours.");

    done(save(at, "agencies", Optional.of("Ours alone."), Map.of()));
    assertThat(ofPolice(at))
        .as("what an author took out stays out")
        .containsExactly(new Passage.Words("Sent a return."));
  }

  @Test
  void name_the_author_beside_an_agency_whose_words_were_changed(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    assertThat(noteOfPolice(at)).matches("Return, \\d+ Jan 2026\nMade the referral");

    done(save(at, "agencies", Optional.empty(), Map.of(POLICE, "Seen twice. That was poor.")));

    assertThat(noteOfPolice(at))
        .matches("Edited by the author, from the return of \\d+ Jan 2026\nMade the referral");
  }

  private static String noteOfPolice(ReportFixture at) {
    return rows(section(at, "agencies").passages()).stream()
        .filter(row -> row.label().equals("Northshire Police"))
        .findFirst()
        .orElseThrow()
        .note();
  }

  @Test
  void keep_the_mark_that_an_earlier_layout_gave_to_a_changed_copy(TestStore db) {
    ReportFixture at = ReportFixture.on(db);
    done(save(at, "facts", Optional.of("Referral: A fall downstairs."), Map.of()));
    done(at.save("manager", "analysis", "Nothing was shared.", 0));
    at.check("manager");

    at.submitInLayout(5);

    assertThat(rows(section(at, "facts").passages()).get(0).note())
        .matches("Referral, \\d+ Jan 2026\nEdited \\d+ Jan 2026");
  }
}
