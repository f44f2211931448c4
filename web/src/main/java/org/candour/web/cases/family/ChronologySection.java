package org.candour.web.cases.family;

import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.family.SubjectChronology;
import org.candour.application.cases.family.UnclearTimes;
import org.candour.application.common.lists.ListRows;
import org.candour.domain.form.Chronology;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.SeenSubjects;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.common.Urls;

/**
 * View model of the merged chronology.
 *
 * @param notes what qualifies the headline
 * @param chart the chart; none if no event has a date
 * @param choices the agencies or people to list by; empty in the other views
 * @param caption what the table lists
 */
public record ChronologySection(
    String subject,
    String totals,
    String headline,
    List<String> notes,
    String downloadUrl,
    List<SwimLaneChart> chart,
    boolean hasKeyEvents,
    boolean hasUnstated,
    List<Link> views,
    List<Link> choices,
    String caption,
    List<Row> rows,
    Pager pager) {
  private static final int PAGE_SIZE = 100;
  private static final String ANCHOR = "#events";
  private static final DateTimeFormatter SHORT_DATE =
      DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ENGLISH);

  /**
   * One event.
   *
   * @param number its number among the key events; 0 if it is not one
   */
  public record Row(
      int number,
      String date,
      String time,
      String agency,
      String source,
      String event,
      String response,
      List<String> comments,
      String seen,
      String seenText) {}

  /** A list of events that the user can choose. */
  private record Selection(String label, String query, List<ChronologyEvent> events) {
    String title() {
      return String.format(Locale.UK, "%s (%,d)", label, events.size());
    }
  }

  static ChronologySection of(
      CaseChronology chronology, Family family, String caseUrl, ChronologyFilter filter) {
    Selection key =
        new Selection(
            "Key events",
            "show=key",
            chronology.events().stream().filter(ChronologyEvent::isKey).toList());
    Selection all = new Selection("All events", "show=all", chronology.events());
    IdentityHashMap<ChronologyEvent, Integer> numbers = new IdentityHashMap<>();
    key.events().forEach(event -> numbers.put(event, numbers.size() + 1));
    Map<String, Selection> choices =
        switch (filter.show()) {
          case "agency" -> byAgency(chronology);
          case "person" -> byPerson(chronology, family);
          default -> Map.of();
        };
    Selection selected =
        Optional.ofNullable(
                choices.get(filter.show().equals("agency") ? filter.agency() : filter.member()))
            .or(() -> choices.values().stream().findFirst())
            .orElse(filter.show().equals("all") || key.events().isEmpty() ? all : key);
    String url = caseUrl + "/family?";
    List<Link> views = new ArrayList<>();
    Stream.of(key, all)
        .filter(each -> !each.events().isEmpty())
        .forEach(each -> views.add(link(each, selected, url)));
    views.add(
        new Link(
            "By agency", url + "show=agency" + ANCHOR, selected.query().startsWith("show=agency")));
    if (family.members().stream().anyMatch(member -> member.name().isPresent())) {
      views.add(
          new Link(
              "By person",
              url + "show=person" + ANCHOR,
              selected.query().startsWith("show=person")));
    }
    int lastPage = Math.max(1, (selected.events().size() + PAGE_SIZE - 1) / PAGE_SIZE);
    ListRows.Page<ChronologyEvent> page =
        ListRows.Page.of(
            selected.events(), Math.max(1, Math.min(filter.page(), lastPage)), PAGE_SIZE);
    UnclearTimes times = UnclearTimes.among(selected.events());
    return new ChronologySection(
        chronology.seen().several()
            ? "Subject"
            : family.subjects().stream()
                .flatMap(subject -> subject.firstName().stream())
                .findAny()
                .orElse("Subject"),
        chronology.totals(),
        chronology.headline(),
        notes(chronology),
        caseUrl + "/chronology",
        SwimLaneChart.of(chronology, event -> numbers.getOrDefault(event, 0)).stream().toList(),
        !numbers.isEmpty(),
        chronology.events().stream()
            .anyMatch(
                event -> event.seen().isEmpty() || chronology.seen().isUnattributed(event.cells())),
        views,
        choices.values().stream().map(each -> link(each, selected, url)).toList(),
        selected.query().startsWith("show=person")
            ? "Events that mention " + selected.label() + " by first name"
            : selected.label(),
        page.rows().stream()
            .map(event -> row(event, numbers.getOrDefault(event, 0), chronology.seen(), times))
            .toList(),
        Pager.of(page, url + selected.query() + "&page="));
  }

  private static Map<String, Selection> byAgency(CaseChronology chronology) {
    Map<String, Selection> choices = new LinkedHashMap<>();
    chronology
        .byAgency()
        .forEach(
            (id, events) ->
                choices.put(
                    id,
                    new Selection(
                        events.get(0).agencyName(),
                        "show=agency&agency=" + Urls.encode(id),
                        events)));
    return choices;
  }

  private static Map<String, Selection> byPerson(CaseChronology chronology, Family family) {
    Map<String, Selection> choices = new LinkedHashMap<>();
    for (FamilyMember member : family.members()) {
      member
          .name()
          .ifPresent(
              name ->
                  choices.put(
                      member.id(),
                      new Selection(name, "show=person&member=" + member.id(), new ArrayList<>())));
    }
    Function<ChronologyEvent, List<String>> mentions = ChronologyEvent.mentionsOf(family);
    for (ChronologyEvent event : chronology.events()) {
      Stream.concat(mentions.apply(event).stream(), Chronology.whoSeen(event.cells()).stream())
          .distinct()
          .flatMap(id -> Stream.ofNullable(choices.get(id)))
          .forEach(choice -> choice.events().add(event));
    }
    return choices;
  }

  private static Link link(Selection selection, Selection selected, String url) {
    return new Link(
        selection.title(),
        url + selection.query() + ANCHOR,
        selection.query().equals(selected.query()));
  }

  private static List<String> notes(CaseChronology chronology) {
    List<String> notes = new ArrayList<>(chronology.details());
    if (!chronology.complete()) {
      notes.add("This includes only the chronologies that you can see.");
    }
    for (SubjectChronology subject : chronology.subjects()) {
      long unstated = subject.gap().map(SubjectChronology.Gap::unstated).orElse(0L);
      if (unstated > 0) {
        notes.add(
            Plural.count(unstated, "event in that time does", "events in that time do")
                + " not say whether "
                + subject.name()
                + " was seen.");
      }
    }
    long undated = chronology.events().stream().filter(event -> event.day().isEmpty()).count();
    if (undated > 0) {
      notes.add(
          Plural.count(undated, "event has no date and is", "events have no date and are")
              + " not on the chart.");
    }
    return notes;
  }

  private static Row row(
      ChronologyEvent event, int number, SeenSubjects subjects, UnclearTimes times) {
    return new Row(
        number,
        event
            .day()
            .filter(PartialDate::whole)
            .map(day -> SHORT_DATE.format(day.first()))
            .orElse(event.text(Chronology.DAY)),
        times.timeOf(event),
        event.agencyName(),
        event.text(Chronology.SOURCE),
        event.text(Chronology.EVENT),
        event.text(Chronology.MEANING),
        event.comments(),
        SwimLaneChart.seen(event, subjects),
        event.seenText(subjects));
  }
}
