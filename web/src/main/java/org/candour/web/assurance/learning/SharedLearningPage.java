package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.cases.files.FileSize;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.form.Option;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;

/**
 * View model of one bulletin or learning event, with the form on which an agency answers. Absent
 * texts are empty.
 *
 * @param progress how many agencies have answered, for a reader of the review
 */
public record SharedLearningPage(
    String about,
    String title,
    String themes,
    String notice,
    List<String> paragraphs,
    List<Link> files,
    List<Link> manage,
    String progress,
    List<AgencyRow> rows,
    boolean canRemind,
    String action,
    Reply reply) {
  /** One agency's answer. */
  public record AgencyRow(String name, List<String> details, String status, String colour) {}

  /**
   * What the reader is asked.
   *
   * @param agencies those that the reader can answer for; empty if there is no form
   * @param awaited whether any of them has yet to answer
   * @param namesAttendee whether it asks who will attend, rather than who was briefed
   */
  public record Reply(
      List<Option> agencies,
      boolean awaited,
      boolean namesAttendee,
      List<Option> roles,
      String by) {}

  static SharedLearningPage of(SharedLearning item) {
    String url = LearningUrls.shared(item.caller(), item.id());
    String text =
        item.bulletin()
            .map(ReleaseRow::summary)
            .orElseGet(() -> item.event().orElseThrow().venue());
    List<String> themes =
        item.themes().names(item.bulletin().map(ReleaseRow::themes).orElse(List.of()));
    boolean showsProgress =
        item.reference().isPresent() && !item.isAt(SharedLearning.Stage.CANCELLED);
    Comparator<SharedLearning.AgencyStatus> awaitedFirst =
        Comparator.comparing(SharedLearning.AgencyStatus::awaited)
            .reversed()
            .thenComparing(SharedLearning.AgencyStatus::name);
    return new SharedLearningPage(
        SharedLearningLine.about(item),
        item.title(),
        String.join("; ", themes),
        notice(item),
        text.lines().filter(line -> !line.isBlank()).toList(),
        downloads(item, url),
        item.reference().map(reference -> manage(item, reference)).orElse(List.of()),
        showsProgress ? SharedLearningLine.progress(item) : "",
        item.agencies().stream().sorted(awaitedFirst).map(agency -> row(item, agency)).toList(),
        item.canRemind(),
        url,
        reply(item));
  }

  private static String notice(SharedLearning item) {
    if (item.isAt(SharedLearning.Stage.CANCELLED)) {
      return "This event has been cancelled.";
    }
    return item.bulletin()
        .filter(row -> row.edition() > 1)
        .map(
            row ->
                "Updated on "
                    + LondonTime.format(LondonTime.dayOf(row.updated()))
                    + ". "
                    + row.editionNote())
        .orElse("");
  }

  private static List<Link> downloads(SharedLearning item, String url) {
    List<ReleaseRow.PublicFile> files = item.bulletin().map(ReleaseRow::files).orElse(List.of());
    List<Link> links = new ArrayList<>();
    for (ReleaseRow.PublicFile file : files) {
      int number = links.size() + 1;
      String name = files.size() > 1 ? file.label() + " " + number : file.label();
      String format =
          file.extension().toUpperCase(Locale.ROOT) + ", " + FileSize.format(file.length());
      links.add(Link.to(name + " (" + format + ")", url + "/files/" + number));
    }
    return links;
  }

  private static Reply reply(SharedLearning item) {
    List<SharedLearning.AgencyStatus> own =
        item.agencies().stream().filter(SharedLearning.AgencyStatus::canAnswer).toList();
    return new Reply(
        own.stream()
            .map(agency -> new Option(agency.agency(), agency.name()))
            .sorted(Comparator.comparing(Option::label))
            .toList(),
        own.stream().anyMatch(SharedLearning.AgencyStatus::awaited),
        item.isAt(SharedLearning.Stage.PLANNED),
        Stream.of(AttendeeRole.values())
            .map(role -> new Option(role.name(), role.label()))
            .toList(),
        LondonTime.format(item.replyBy()));
  }

  private static List<Link> manage(SharedLearning item, String reference) {
    UnaryOperator<String> formUrl =
        name -> LearningUrls.form(item.caller(), reference, item.review(), name, item.id());
    List<Link> links = new ArrayList<>();
    links.add(Link.to("Open " + reference, LearningUrls.tab(item.caller(), reference)));
    if (item.canRecordAttendance()) {
      links.add(Link.to("Record attendance", formUrl.apply(EventForms.ATTENDANCE)));
    }
    if (item.canChangeEvent()) {
      links.add(Link.to("Change the event", formUrl.apply(EventForms.ARRANGE)));
      links.add(Link.to("Cancel the event", formUrl.apply(EventForms.CANCEL)));
    }
    return links;
  }

  private static AgencyRow row(SharedLearning item, SharedLearning.AgencyStatus agency) {
    List<String> details = new ArrayList<>();
    if (item.isAt(SharedLearning.Stage.HELD)) {
      details.add(agency.absent() ? "Did not attend" : "Attended");
    }
    agency
        .attendee()
        .ifPresent(
            named ->
                details.add(
                    "Named: "
                        + named.textOf(LearningEvent.ATTENDEE)
                        + ", "
                        + Sentence.uncapitalise(named.role().label())));
    agency
        .briefing()
        .ifPresent(
            shared ->
                details.add(
                    LondonTime.format(shared.on()) + ": " + shared.textOf(LearningEvent.BRIEFED)));
    if (item.isAt(SharedLearning.Stage.CANCELLED)) {
      return new AgencyRow(agency.name(), details, "Not needed", "grey");
    }
    if (agency.awaited()) {
      return new AgencyRow(
          agency.name(),
          details,
          agency.absent() ? "Did not attend" : "No reply",
          agency.absent() ? "yellow" : "grey");
    }
    return new AgencyRow(
        agency.name(),
        details,
        item.isAt(SharedLearning.Stage.PLANNED) ? "Attending" : "Briefed",
        "green");
  }
}
