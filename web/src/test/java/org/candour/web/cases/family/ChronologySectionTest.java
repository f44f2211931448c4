package org.candour.web.cases.family;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.web.PageEvents.day;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.family.SubjectView;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;
import org.junit.jupiter.api.Test;

class ChronologySectionTest {
  private static final Field FIELD =
      Chronology.field(
          "events", "Events", Optional.empty(), Optional.empty(), Chronology.defaultColumns());

  private static final Family FAMILY =
      new Family(
          Family.unknown().subject(),
          List.of(new FamilyMember("relative-1", Map.of("name", new Value.Text("Ryan Cole")))));
  private static final List<ChronologyEvent> EVENTS =
      List.of(
          event("hospital", "2027-01-05", "Brought in.", "seen key"),
          event("police", "2026-11-21", "Ryan’s car was outside.", "unseen key"),
          event("surgery", "2026-10-20", "A bruise.", "seen"),
          event("police", "2026-12", "Bryan called.", ""));

  private static ChronologyEvent event(String agency, String day, String text, String flags) {
    Map<String, Value> cells = new HashMap<>();
    cells.put(
        Chronology.DAY,
        Value.Partly.parse(day)
            .orElseGet(() -> new Value.Moment(new OnDate(LocalDate.parse(day)))));
    cells.put(Chronology.EVENT, new Value.Text(text));
    cells.put(Chronology.KEY_EVENT, new Value.YesNo(flags.endsWith("key")));
    if (flags.contains("seen")) {
      cells.put(Chronology.SEEN, new Value.YesNo(flags.startsWith("seen")));
    }
    return new ChronologyEvent(agency, agency, FIELD, cells);
  }

  private static CaseChronology chronology(boolean complete, List<ChronologyEvent> events) {
    return chronology(complete, events, subject("Evie", "2027-01-05", Map.of()));
  }

  private static CaseChronology chronology(
      boolean complete, List<ChronologyEvent> events, SubjectView... subjects) {
    return CaseChronology.of(
        List.of(subjects),
        SeenSubjects.of(Stream.of(subjects).map(SubjectView::member).toList(), subjects.length > 1),
        true,
        complete,
        events);
  }

  private static SubjectView subject(String name, String incident, Map<String, Value> details) {
    return new SubjectView(
        new FamilyMember(name, details).with(Map.of("name", new Value.Text(name))),
        new Facts(Map.of("incident-on", day(incident))),
        name);
  }

  private static ChronologyEvent sighting(String day, String... who) {
    Map<String, Value> cells = new HashMap<>(event("surgery", day, "A visit.", "").cells());
    cells.putAll(Chronology.sightingOf(List.of(who)));
    return new ChronologyEvent("surgery", "surgery", FIELD, cells);
  }

  private static ChronologySection twins(ChronologyEvent latest) {
    return ChronologySection.of(
        chronology(
            true,
            List.of(sighting("2026-10-20", "Mila", "Noah"), latest),
            subject("Mila", "2027-01-05", Map.of()),
            subject("Noah", "2026-12-29", Map.of("died-on", day("2027-01-12")))),
        FAMILY,
        "/case",
        new ChronologyFilter("all", "", "", 1));
  }

  private static ChronologySection section(
      List<ChronologyEvent> events, String show, String choice) {
    return ChronologySection.of(
        chronology(true, events), FAMILY, "/case", new ChronologyFilter(show, choice, choice, 1));
  }

  @Test
  void finds_the_gap_from_the_last_sighting_to_the_incident() {
    ChronologySection section = section(EVENTS, "", "");

    assertThat(section.headline())
        .isEqualTo(
            "The listed events include no sighting of Evie in the 11 weeks before the incident");
    assertThat(section.notes())
        .containsExactly("1 event in that time does not say whether Evie was seen.");
    assertThat(section.chart().get(0).gap()).hasSize(1);
  }

  @Test
  void claims_no_gap_that_the_evidence_does_not_support() {
    assertThat(chronology(false, EVENTS).subjects().get(0).gap())
        .as("some chronologies are hidden")
        .isEmpty();
    assertThat(
            chronology(true, List.of(event("police", "2025", "A call.", "")))
                .subjects()
                .get(0)
                .gap())
        .as("never asked")
        .isEmpty();
    assertThat(
            chronology(true, List.of(event("police", "2026", "A visit.", "seen")))
                .subjects()
                .get(0)
                .gap())
        .as("may have been in December")
        .isEmpty();
  }

  @Test
  void lists_key_events_first_and_filters_by_agency_and_person() {
    assertThat(section(EVENTS, "", "").rows())
        .extracting(ChronologySection.Row::agency)
        .containsExactly("police", "hospital");
    assertThat(section(EVENTS, "all", "").rows())
        .extracting(ChronologySection.Row::number)
        .containsExactly(0, 1, 0, 2);
    assertThat(section(EVENTS, "agency", "police").rows()).hasSize(2);
    assertThat(section(EVENTS, "person", "relative-1").rows())
        .extracting(ChronologySection.Row::date)
        .containsExactly("21 Nov 2026");
  }

  @Test
  void does_not_take_a_title_for_a_first_name() {
    Family family =
        new Family(
            new FamilyMember(Family.SUBJECT, Map.of("name", new Value.Text("Child Rowan"))),
            List.of());

    assertThat(
            ChronologyEvent.mentionsOf(family).apply(event("police", "2026", "A child cried.", "")))
        .isEmpty();
    assertThat(
            ChronologyEvent.mentionsOf(family)
                .apply(event("police", "2026", "Child Rowan’s aunt rang.", "")))
        .containsExactly(Family.SUBJECT);
  }

  @Test
  void stays_small_with_5000_events_over_many_years() {
    List<ChronologyEvent> many =
        IntStream.range(0, 5_000)
            .mapToObj(
                day ->
                    event(
                        "police",
                        LocalDate.of(2013, 1, 1).plusDays(day).toString(),
                        "A call.",
                        "seen key"))
            .toList();
    ChronologySection section = section(many, "all", "");

    assertThat(section.rows()).hasSize(100);
    assertThat(section.chart().get(0).ticks()).hasSizeBetween(4, 11);
    assertThat(section.chart().get(0).lanes().get(0).markers()).hasSizeLessThan(1_000);
  }

  @Test
  void does_not_let_a_sighting_of_one_twin_hide_the_gap_of_the_other() {
    ChronologySection section = twins(sighting("2026-12-20", "Mila"));
    SwimLaneChart chart = section.chart().get(0);

    assertThat(section.headline())
        .isEqualTo(
            "The listed events include no sighting of Noah in the 10 weeks before the incident");
    assertThat(section.rows())
        .extracting(ChronologySection.Row::seenText)
        .containsExactly("Mila and Noah", "Mila only");
    assertThat(chart.lanes())
        .extracting(lane -> lane.name().get(0) + " " + lane.markers().size())
        .containsExactly("Mila 2", "Noah 1", "surgery 2");
    assertThat(chart.milestones())
        .extracting(SwimLaneChart.Milestone::label)
        .containsExactly("Incident", "Incident", "Died");
    assertThat(chart.milestones()).extracting(SwimLaneChart.Milestone::x).doesNotHaveDuplicates();
  }

  @Test
  void does_not_guess_whom_a_plain_yes_means() {
    assertThat(twins(event("police", "2026-12-20", "A call.", "seen")).notes())
        .startsWith(
            "It is not known whether Mila was seen in the 11 weeks before the incident.",
            "It is not known whether Noah was seen in the 10 weeks before the incident.");
  }

  private static ChronologyEvent at(String time) {
    Map<String, Value> cells = new HashMap<>(event("police", "2027-01-05", "A call.", "").cells());
    cells.put(Chronology.TIME, new Value.Text(time));
    return new ChronologyEvent("police", "police", FIELD, cells);
  }

  @Test
  void says_that_an_unclear_time_is_listed_first_on_the_page_and_in_word() {
    List<ChronologyEvent> events = List.of(at("0915"), at("about 3ish"));
    String unclear = "about 3ish (time unclear, so listed first)";

    assertThat(section(events, "all", "").rows())
        .extracting(ChronologySection.Row::time)
        .containsExactly(unclear, "0915");
    assertThat(new ChronologyDocuments("NS-1", chronology(true, events)).paper().toString())
        .contains(unclear);
  }
}
