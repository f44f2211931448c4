package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.cases.files.FileSize;
import org.candour.application.common.command.SharingCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.AttendeeRole;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CommandForm;
import org.candour.web.common.Link;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question;

/**
 * View model of one bulletin or learning event, with the form on which an agency answers. Absent
 * texts are empty.
 *
 * @param heading the page title, which holds no typed text
 * @param progress how many agencies have answered, for a reader of the review
 * @param questions empty if the reader cannot answer
 * @param agencies the agencies that the reader can answer for
 */
public record SharedLearningPage(
    String heading,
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
    String formHeading,
    List<Question.Pick> agencies,
    List<Question> questions,
    String key,
    ErrorSummary errors) {
  private static final String AGENCY = "agency";
  private static final Field NAME =
      CommandForm.field(
          LearningEvent.ATTENDEE,
          "Name",
          "Choose the person best placed to take the learning back to your agency",
          FieldKind.TEXT);
  private static final Field ROLE =
      CommandForm.choice(
          "role",
          "Their role",
          Stream.of(AttendeeRole.values())
              .map(role -> new Option(role.name(), role.label()))
              .toList());
  private static final Field BRIEFED =
      CommandForm.field(
          LearningEvent.BRIEFED,
          "Which staff were briefed, and how?",
          "For example, all designated safeguarding leads, at their termly meeting",
          FieldKind.NARRATIVE);
  private static final Field ON =
      CommandForm.field("on", "When were they briefed?", "For example, 14 1 2026", FieldKind.DAY);

  /** One agency's answer. */
  public record AgencyRow(String name, List<String> details, String status, String colour) {}

  static SharedLearningPage of(SharedLearning item, FormData form, List<FieldError> errors) {
    Caller caller = item.caller();
    String url = LearningUrls.shared(caller, item.id());
    List<SharedLearning.AgencyStatus> own =
        item.agencies().stream().filter(SharedLearning.AgencyStatus::canAnswer).toList();
    boolean planned = item.isAt(SharedLearning.Stage.PLANNED);
    List<ReleaseRow.PublicFile> files = item.bulletin().map(ReleaseRow::files).orElse(List.of());
    return new SharedLearningPage(
        item.bulletin().isPresent() ? "Learning bulletin" : "Learning event",
        SharedLearningLine.about(item),
        item.title(),
        String.join(
            "; ", item.themes().names(item.bulletin().map(ReleaseRow::themes).orElse(List.of()))),
        item.isAt(SharedLearning.Stage.CANCELLED)
            ? "This event has been cancelled."
            : item.bulletin()
                .filter(row -> row.edition() > 1)
                .map(
                    row ->
                        "Updated on "
                            + LondonTime.format(LondonTime.dayOf(row.updated()))
                            + ". "
                            + row.editionNote())
                .orElse(""),
        item.bulletin()
            .map(ReleaseRow::summary)
            .orElseGet(() -> item.event().orElseThrow().venue())
            .lines()
            .filter(line -> !line.isBlank())
            .toList(),
        IntStream.range(0, files.size())
            .mapToObj(
                index ->
                    Link.to(
                        files.get(index).label()
                            + (files.size() > 1 ? " " + (index + 1) : "")
                            + " ("
                            + files.get(index).extension().toUpperCase(Locale.ROOT)
                            + ", "
                            + FileSize.format(files.get(index).length())
                            + ")",
                        url + "/files/" + (index + 1)))
            .toList(),
        manage(item),
        item.reference().isPresent() && !item.isAt(SharedLearning.Stage.CANCELLED)
            ? SharedLearningLine.progress(item)
            : "",
        item.agencies().stream()
            .sorted(
                Comparator.comparing((SharedLearning.AgencyStatus agency) -> !agency.awaited())
                    .thenComparing(SharedLearning.AgencyStatus::name))
            .map(agency -> row(item, agency))
            .toList(),
        item.canManage()
            && item.agencies().stream().anyMatch(agency -> agency.awaited() && agency.reachable()),
        url,
        own.size() > 1
            ? "Record an agency’s answer"
            : own.stream().noneMatch(SharedLearning.AgencyStatus::awaited)
                ? "Change your answer"
                : planned ? "Name who will attend" : "Confirm that you have briefed your staff",
        own.stream()
            .map(
                agency ->
                    new Question.Pick(
                        agency.agency(), agency.name(), form.is(AGENCY, agency.agency())))
            .sorted(Comparator.comparing(Question.Pick::label))
            .toList(),
        own.isEmpty()
            ? List.of()
            : (planned ? Stream.of(NAME, ROLE) : Stream.of(BRIEFED, ON))
                .map(field -> LearningForm.question(field, form, errors))
                .toList(),
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  private static List<Link> manage(SharedLearning item) {
    List<Link> links = new ArrayList<>();
    item.reference()
        .ifPresent(
            reference -> {
              BiFunction<String, String, Link> form =
                  (text, name) ->
                      Link.to(
                          text,
                          LearningUrls.form(
                              item.caller(), reference, item.review(), name, item.id()));
              links.add(Link.to("Open " + reference, LearningUrls.tab(item.caller(), reference)));
              if (item.canManage()
                  && item.event().isPresent()
                  && !item.isAt(SharedLearning.Stage.CANCELLED)) {
                links.add(form.apply("Record attendance", EventForms.ATTENDANCE));
              }
              if (item.canManage() && item.isAt(SharedLearning.Stage.PLANNED)) {
                links.add(form.apply("Change the event", EventForms.ARRANGE));
                links.add(form.apply("Cancel the event", EventForms.CANCEL));
              }
            });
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
                        + named.text(LearningEvent.ATTENDEE)
                        + ", "
                        + Sentence.uncapitalise(named.role().label())));
    agency
        .briefing()
        .ifPresent(
            shared ->
                details.add(
                    LondonTime.format(shared.on()) + ": " + shared.text(LearningEvent.BRIEFED)));
    if (agency.awaited() && !agency.reachable() && item.reference().isPresent()) {
      details.add("Not emailed, because it has no contact");
    }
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

  static List<FieldError> validate(FormData form) {
    if (form.is("do", "remind")) {
      return List.of();
    }
    if (form.fields().containsKey(NAME.id())) {
      return role(form).isPresent()
          ? List.of()
          : List.of(FieldError.input(ROLE.id(), "Select their role"));
    }
    return LearningForm.requireDate(ON.id(), "date they were briefed", form);
  }

  private static Optional<AttendeeRole> role(FormData form) {
    return Stream.of(AttendeeRole.values())
        .filter(role -> form.is(ROLE.id(), role.name()))
        .findFirst();
  }

  /** Returns the command of a valid form. */
  static SharingCommand command(String id, FormData form) {
    if (form.is("do", "remind")) {
      return new SharingCommand.RemindAgenciesToShare(id);
    }
    return form.fields().containsKey(NAME.id())
        ? new SharingCommand.NameAttendee(
            id, form.text(AGENCY), form.text(NAME.id()), role(form).orElseThrow())
        : new SharingCommand.ConfirmLearningShared(
            id,
            form.text(AGENCY),
            DateInput.read(ON.id(), form).when().orElseThrow().day(),
            form.text(BRIEFED.id()));
  }

  static FieldError error(Reason reason) {
    return FieldError.of(
        reason,
        reason
            .field()
            .filter(Set.of(AGENCY, NAME.id(), BRIEFED.id(), ON.id())::contains)
            .orElse(""));
  }
}
