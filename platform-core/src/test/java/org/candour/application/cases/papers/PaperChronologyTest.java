package org.candour.application.cases.papers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.cases.papers.PaperFixtures.YES;
import static org.candour.application.cases.papers.PaperFixtures.day;
import static org.candour.application.cases.papers.PaperFixtures.subject;
import static org.candour.application.cases.papers.PaperFixtures.subjects;
import static org.candour.application.cases.papers.PaperFixtures.text;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.family.SubjectView;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.protections.RestrictedWords;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The chronology in a paper")
class PaperChronologyTest {

  private static final Field ASKED =
      Chronology.field(
          "events",
          "Events",
          Optional.empty(),
          Optional.empty(),
          Map.of(
              Chronology.MEANING, "Response", "comment", "Comment", Chronology.KEY_EVENT, "Key?"));

  private static final SubjectView BABY =
      subject(
          Map.of("who", text("Ana Reed"), "since", day("2026-10-14"), "when", day("2026-12-29")));

  private static ChronologyEvent event(String agency, String date, String comment) {
    return new ChronologyEvent(
        agency,
        agency,
        ASKED,
        Map.of(
            Chronology.DAY,
            date.isEmpty() ? new Value.NotKnown() : day(date),
            Chronology.EVENT,
            text("A visit."),
            "comment",
            text(comment),
            Chronology.KEY_EVENT,
            YES));
  }

  private static PaperChronology about(SubjectView... all) {
    return new PaperChronology(
        subjects(all),
        SeenSubjects.NONE,
        RestrictedWords.of("The neighbour is our source.", List.of()),
        EventOrder.BY_TIME);
  }

  @Test
  void has_four_columns_with_ages_the_birth_and_a_marked_incident_but_no_gap() {
    Passage.Table table =
        about(BABY)
            .withNotes(
                "Events",
                List.of(
                    event("Police", "", ""),
                    event("Police", "2026-10-28", "Late."),
                    event("Council", "2026-03-20", "")));

    assertThat(table.heads())
        .containsExactly("Date and age", "Agency", "What happened", "Response");
    assertThat(table.rows())
        .containsExactly(
            List.of("20 Mar 2026\nBefore birth", "Council", "A visit.", ""),
            List.of("14 Oct 2026", "", "Ana Reed was born", ""),
            List.of("28 Oct 2026\n2 weeks", "Police", "A visit.\nComment: Late.", ""),
            List.of("29 Dec 2026\n10 weeks", "", "The incident", ""),
            List.of("Date not recorded", "Police", "A visit.", ""));
    assertThat(table.layout().rows())
        .extracting(TableLayout.Row::isMarked)
        .containsExactly(false, false, false, true, false);
  }

  @Test
  void has_no_ages_for_several_subjects_and_no_birth_before_the_events() {
    SubjectView other =
        subject(Map.of("who", text("Ion Reed"), "lost", YES, "until", day("2026-12-30")));
    Passage.Table table =
        about(BABY, other).withoutNotes("Events", List.of(event("Police", "2026-10-28", "Late.")));

    assertThat(table.heads()).startsWith("Date");
    assertThat(table.rows())
        .containsExactly(
            List.of("28 Oct 2026", "Police", "A visit.", ""),
            List.of("29 Dec 2026", "", "The incident: Ana Reed", ""),
            List.of("30 Dec 2026", "", "Ion Reed died", ""));
  }

  @Test
  void notes_an_incident_and_a_death_beside_an_event_of_the_same_day() {
    SubjectView died =
        subject(
            Map.of(
                "who",
                text("Ion Reed"),
                "when",
                day("2026-12-30"),
                "lost",
                YES,
                "until",
                day("2026-12-30")));

    assertThat(
            about(died).withDaysMarked("Events", List.of(event("Police", "2026-12-30", ""))).rows())
        .containsExactly(
            List.of(
                "30 Dec 2026\nDay of the incident\nDay of the death", "Police", "A visit.", ""));
    assertThat(
            about(died).withDaysMarked("Events", List.of(event("Police", "2026-12-29", ""))).rows())
        .containsExactly(
            List.of("29 Dec 2026", "Police", "A visit.", ""),
            List.of("30 Dec 2026\nDay of the death", "", "The incident", ""));
    var sameDay = List.of(event("Police", "2026-12-30", ""), event("School", "2026-12-30", ""));
    assertThat(about(died).withDaysMarked("Events", sameDay).rows())
        .extracting(row -> row.get(0))
        .hasSize(2)
        .containsOnly("30 Dec 2026\nDay of the incident\nDay of the death");
  }

  @Test
  void joins_an_incident_and_a_death_only_if_they_share_a_day() {
    assertThat(joined("2026-12-30")).containsExactly("A visit.", "The incident. Ion Reed died");
    assertThat(joined("2026-12-31")).containsExactly("A visit.", "The incident", "Ion Reed died");
  }

  private static List<String> joined(String diedOn) {
    SubjectView died =
        subject(
            Map.of(
                "who",
                text("Ion Reed"),
                "when",
                day("2026-12-30"),
                "lost",
                YES,
                "until",
                day(diedOn)));
    Passage.Table table =
        about(died).withNotes("Events", List.of(event("Police", "2026-12-30", "")));
    return PaperChronology.withMarksJoined(table).rows().stream().map(row -> row.get(2)).toList();
  }

  @Test
  void compares_agencies_on_one_day_and_withholds_restricted_words_from_notes() {
    Passage.Table table =
        about(subject(Map.of()))
            .withNotes(
                "Events",
                List.of(
                    event("Police", "2026-10-28", "The neighbour is our source."),
                    event("School", "2026-10-28", "")));

    assertThat(table.cell(0, 2))
        .contains(RestrictedWords.MARKER, "Compare with School on the same day.")
        .doesNotContain("neighbour");
    assertThat(table.cell(1, 2)).isEqualTo("A visit.\nCompare with Police on the same day.");
  }

  @Test
  void keeps_all_of_400_events() {
    List<ChronologyEvent> events =
        IntStream.range(0, 400)
            .mapToObj(
                days -> event("Police", LocalDate.of(2020, 1, 1).plusDays(days).toString(), ""))
            .toList();

    assertThat(about(subject(Map.of())).withNotes("Events", events).rows()).hasSize(400);
  }

  private static ChronologyEvent at(String date, String time) {
    return new ChronologyEvent(
        "police", "Police", ASKED, Map.of(Chronology.DAY, day(date), Chronology.TIME, text(time)));
  }

  @Test
  void says_that_an_unclear_time_is_listed_first_unless_it_keeps_an_earlier_order() {
    List<ChronologyEvent> events =
        List.of(
            at("2026-10-28", "midnight"),
            at("2026-10-28", "about 3ish"),
            at("2026-10-28", "around 6pm"),
            at("2026-10-28", ""),
            at("2026-10-29", "evening"));
    PaperChronology today = about(subject(Map.of("who", text("Ion Reed"))));
    PaperChronology earlier =
        new PaperChronology(
            today.subjects(), today.seen(), today.unsafe(), EventOrder.BY_LEADING_FIGURES);

    assertThat(List.of(today.withNotes("Pack", events), today.withDaysMarked("Report", events)))
        .allSatisfy(
            table ->
                assertThat(table.rows())
                    .extracting(row -> row.get(0))
                    .containsExactly(
                        "28 Oct 2026\nabout 3ish (time unclear, so listed first)",
                        "28 Oct 2026",
                        "28 Oct 2026\nmidnight",
                        "28 Oct 2026\naround 6pm",
                        "29 Oct 2026\nevening"));
    assertThat(earlier.withNotes("Pack", events).rows()).asString().doesNotContain("unclear");
  }
}
